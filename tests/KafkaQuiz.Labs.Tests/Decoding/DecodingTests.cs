using System.Buffers.Binary;
using System.Globalization;
using Avro;
using KafkaQuiz.Content.Labs;
using KafkaQuiz.Labs.Decoding;

namespace KafkaQuiz.Labs.Tests.Decoding;

/// <summary>Schemas and JSON are written with single quotes.</summary>
public sealed class DecodingTests
{
    private const string Header = "0000000002";
    private const string Car = "{'name':'make','type':'string'},{'name':'price','type':'int'},{'name':'color','type':'string'}";
    private const string Money = "{'type':'fixed','name':'Money','size':2,'logicalType':'decimal','precision':4,'scale':2}";
    private const string Uuid = "{'type':'fixed','name':'Id','size':16,'logicalType':'uuid'}";
    private const string LinkedList = "{'name':'next','type':['null','R']}";

    [Theory]
    [InlineData("0000000000000006", "6")]
    [InlineData("6170706C65 0000018BCFE56800", "apple@1700000000000")]
    [InlineData("6170706C65 0000000000000000", "apple@0")]
    [InlineData("6B697769 0000018BCFE56800 00000000", "kiwi@1700000000000")]
    [InlineData("6B697769 0000018BCFE56801 0000018BCFE56800", "kiwi@1700000000000/1700000000001")]
    [InlineData("0000000000000007 0000018BCFE56800", "7@1700000000000")]
    [InlineData("0000000001 7B2261223A317D", """{"a":1}""")]
    [InlineData("BFF8000000000000", "-1.5")]
    [InlineData("1972A1C38F5D3001", "1833705859589156865")]
    [InlineData("0DE0B6B3A7640000", "1000000000000000000")]
    [InlineData("0C7D713B49DA0001", "900000000000000001")]
    [InlineData("6981F0A3C2D5E007", "7602622232117239815")]
    [InlineData("7FFFFFFFFFFFFFFF", "9223372036854775807")]
    [InlineData("E68D5E3C70A2CFFF", "-1833705859589156865")]
    [InlineData("1972A1C38F5D3001 0000018BCFE56800", "1833705859589156865@1700000000000")]
    [InlineData("3FD3333333333334", "0.30000000000000004")]
    [InlineData("358DEE7A4AD4B81F", "1E-50")]
    [InlineData("7FF8000000000000", "NaN")]
    [InlineData("7FF0000000000000", "Infinity")]
    [InlineData("7FEFFFFFFFFFFFFF", "1.7976931348623157E+308")]
    [InlineData("02 0A5065746572 02", null)]
    [InlineData("FF0102030405060708090A", null)]
    public void A_binary_key_is_read_as_text(string hex, string? text) => Assert.Equal(text, RecordDecoder.Decode(Bytes(hex), isKey: true));

    [Theory]
    [InlineData(Car, "064b6961 d804 08626c7565", "{'make':'Kia','price':300,'color':'blue'}")]
    [InlineData("{'name':'a','type':{'type':'bytes','logicalType':'decimal','precision':5,'scale':2}}", "02FB", "{'a':-0.05}")]
    [InlineData("{'name':'a','type':{'type':'long','logicalType':'timestamp-millis'}}", "02", "{'a':1}")]
    [InlineData("{'name':'a','type':{'type':'string','logicalType':'varchar'}}", "00", "{'a':''}")]
    [InlineData("{'name':'a','type':{'type':'string','avro.java.string':'String'}}", "0261", "{'a':'a'}")]
    [InlineData("{'name':'a','type':{'type':'array','items':'int'}}", "03 04 0204 00", "{'a':[1,2]}")]
    [InlineData("{'name':'a','type':{'type':'long','logicalType':'date'}}", "02", "{'a':1}")]
    [InlineData("{'name':'a','type':['null',{'type':'int','logicalType':'timestamp-millis'}]}", "0202", "{'a':1}")]
    [InlineData("{'name':'a','type':{'type':'array','items':{'type':'string','logicalType':7}}}", "02 0261 00", "{'a':['a']}")]
    [InlineData("{'name':'a','type':{'type':'string','logicalType':'decimal','precision':5}}", "0261", "{'a':'a'}")]
    [InlineData("{'name':'a','type':{'type':'bytes','logicalType':'decimal'}}", "0261", "{'a':'a'}")]
    [InlineData("{'name':'a','type':{'type':'bytes','logicalType':'decimal','precision':2,'scale':3}}", "0261", "{'a':'a'}")]
    [InlineData("{'name':'a','type':{'type':'fixed','name':'F','size':1,'logicalType':'decimal','precision':3}}", "61", "{'a':'a'}")]
    [InlineData("{'name':'a','type':{'type':'fixed','name':'F','size':1,'logicalType':'uuid'}}", "61", "{'a':'a'}")]
    [InlineData("{'name':'a','type':" + Uuid + "}", "00112233445566778899AABBCCDDEEFF", "{'a':'00112233-4455-6677-8899-aabbccddeeff'}")]
    [InlineData("{'name':'a','type':" + Money + "},{'name':'b','type':['null','Money']}", "0064 02 FFFB", "{'a':1.00,'b':-0.05}")]
    [InlineData(
        "{'name':'a','type':{'type':{'type':'fixed','name':'F','size':1},'logicalType':'decimal','precision':2,'scale':1}}",
        "0F",
        "{'a':1.5}")]
    [InlineData("{'name':'a','type':'int','doc':'2026-01-05T12:00:00Z'}", "02", "{'a':1}")]
    [InlineData(Car, "064b6961 d804", null)]
    [InlineData(Car, "064b6961 d804 08626c7565 00", null)]
    [InlineData(Car, "FEFFFFFF0F", null)]
    [InlineData(Car, "01", null)]
    [InlineData(LinkedList, "04", null)]
    [InlineData("{'name':'a','type':'double'}", "0000", null)]
    [InlineData("{'name':'a','type':{'type':'array','items':'null'}}", "FEFFFFFFFFFFFFFF7F 00", null)]
    [InlineData("{'name':'a','type':{'type':'fixed','name':'F','size':2000000000}}", "00", null)]
    [InlineData("{'name':'a','type':'R'}", "", null)]
    public void Avro_is_decoded_only_if_it_is_one_whole_value_within_the_bounds(string fields, string body, string? json) =>
        Assert.Equal(json?.Replace('\'', '"'), AvroReader.Read(Bytes(Header + body), Record(fields)));

    [Fact]
    public void Every_long_and_double_is_found_by_a_condition_that_names_it()
    {
        var random = new Random(1);
        byte[] bytes = new byte[8];
        for (int round = 0; round < 10_000; round++)
        {
            random.NextBytes(bytes);
            string? shown = RecordDecoder.Decode(bytes, isKey: true);
            string asLong = BinaryPrimitives.ReadInt64BigEndian(bytes).ToString(CultureInfo.InvariantCulture);
            string asDouble = BinaryPrimitives.ReadDoubleBigEndian(bytes).ToString(CultureInfo.InvariantCulture);

            Assert.Equal(asLong, BinaryNumbers.ChooseReading(new TextCondition(asLong), shown, bytes));
            Assert.Equal(asDouble, BinaryNumbers.ChooseReading(new TextCondition(OneOf: ["x", asDouble]), shown, bytes));
            Assert.Equal(shown, BinaryNumbers.ChooseReading(new TextCondition("1"), shown, bytes));
        }
    }

    [Fact]
    public void Text_is_still_found_in_eight_bytes_that_are_shown_as_a_long()
    {
        byte[] avro = Bytes("06 4B6961 D804 00 02");

        string? reading = BinaryNumbers.ChooseReading(new TextCondition(Contains: "Kia"), RecordDecoder.Decode(avro, isKey: false), avro);

        Assert.Contains("Kia", reading, StringComparison.Ordinal);
    }

    [Fact]
    public void Exercises_keep_the_reading_in_which_their_results_are_stored() =>
        Assert.Null(RecordDecoder.Decode(Bytes("1972A1C38F5D3001")));

    [Theory]
    [InlineData("'string'", "'2026-01-05T12:00:00.000+09:00'")]
    [InlineData("'string'", "'/Date(0)/'")]
    [InlineData("'string'", "'기본'")]
    [InlineData("{'type':'map','values':'string'}", "{'default':'2026-01-05T12:00:00.10Z'}")]
    [InlineData("'double'", "0.10")]
    [InlineData("['null','int']", "null")]
    public void A_default_is_read_as_it_is_written(string type, string written)
    {
        var field = Record($"{{'name':'a','type':{type},'default':{written}}}")["a"];

        Assert.Equal(written.Replace('\'', '"'), AvroSchemas.ReadDefault(field)?.GetRawText());
    }

    [Theory]
    [InlineData("'bytes'", "'abc'", "616263")]
    [InlineData("{'type':'bytes'}", "''", "")]
    [InlineData("'string'", "'abc'", "06 616263")]
    [InlineData("['bytes']", "'abc'", "00 06 616263")]
    [InlineData(Uuid, "'00112233-4455-6677-8899-aabbccddeeff'", "00112233445566778899AABBCCDDEEFF")]
    public void A_value_that_is_no_record_has_the_bytes_of_Confluents_serializer(string type, string json, string body)
    {
        var schema = AvroSchemas.Parse(type.Replace('\'', '"'))!;

        Assert.Equal(Bytes(Header + body), AvroWriter.Write(json.Replace('\'', '"'), schema, schemaId: 2));
        Assert.Equal(json.Trim('\''), AvroReader.Read(Bytes(Header + body), schema));
    }

    [Theory]
    [InlineData(60, "00", true)]
    [InlineData(2, "04", false)]
    public void A_value_that_is_too_deep_is_told_from_one_that_does_not_fit(int levels, string end, bool isTooDeep)
    {
        byte[] value = Bytes(Header + string.Concat(Enumerable.Repeat("02", levels)) + end);

        Assert.Null(AvroReader.Read(value, Record(LinkedList), out bool isTooComplex));
        Assert.Equal(isTooDeep, isTooComplex);
    }

    [Fact]
    public void Deep_values_and_deep_or_malformed_schemas_are_refused()
    {
        string[] schemas =
            [new string('[', 9_000) + new string(']', 9_000), "", "7", "{}", """{"type":"record","name":"R","fields":[1]}"""];

        Assert.Null(AvroReader.Read(Bytes(Header + string.Concat(Enumerable.Repeat("02", 100_000)) + "00"), Record(LinkedList)));
        Assert.All(schemas, schema => Assert.Null(AvroSchemas.Parse(schema)));
    }

    [Fact]
    public void What_a_setup_writes_is_read_back_and_no_damaged_byte_makes_the_reader_throw()
    {
        const string json = """{"m":{"키":[1.5,null,true]},"e":"B","d":0.1,"l":[]}""";
        var schema = Record("{'name':'m','type':{'type':'map','values':{'type':'array','items':['null','boolean','float']}}},"
            + "{'name':'e','type':{'type':'enum','name':'E','symbols':['A','B']}},{'name':'d','type':'double'},"
            + "{'name':'l','type':{'type':'array','items':'long'}}");

        byte[] written = AvroWriter.Write(json, schema, schemaId: 2)!;

        Assert.Equal(json, AvroReader.Read(written, schema));
        for (int index = WireFormat.HeaderLength; index < written.Length; index++)
        {
            Assert.Null(AvroReader.Read(written.AsMemory(0, index), schema));
            foreach (byte other in new byte[] { 0x01, 0x7F, 0xFF })
                Assert.NotEqual("", AvroReader.Read((byte[])[.. written[..index], other, .. written[(index + 1)..]], schema));
        }
    }

    [Theory]
    [InlineData("'int'", "{'name':'a','type':['null','long']}", null)]
    [InlineData("'string'", "{'name':'a','type':'bytes'}", null)]
    [InlineData("'int'", "{'name':'b','type':'int','aliases':['a']}", null)]
    [InlineData("'int'", "{'name':'b','type':['null','int'],'default':null}", null)]
    [InlineData("['null','R']", "{'name':'a','type':['R','null']}", null)]
    [InlineData("{'type':'fixed','name':'F','size':1}", "{'name':'a','type':{'type':'fixed','name':'G','size':1,'aliases':['F']}}", null)]
    [InlineData("'int'", "{'name':'b','type':['null','int']}", "Field b is not in those records, and has no default.")]
    [InlineData("'int'", "{'name':'b','type':'int','default':'0'}", "The default of field b does not fit its type.")]
    [InlineData("'long'", "{'name':'a','type':'int'}", "Field a is written as long, which cannot be read as int.")]
    [InlineData("['null','int']", "{'name':'a','type':'int'}", "Field a is written as null, which cannot be read as int.")]
    [InlineData(
        "{'type':'enum','name':'E','symbols':['A','B']}",
        "{'name':'a','type':{'type':'enum','name':'E','symbols':['A']}}",
        "Field a has neither the symbol B nor a default symbol.")]
    public void A_new_schema_reads_old_records_by_the_rules_of_Avro(string oldType, string newField, string? obstacle) =>
        Assert.Equal(obstacle, AvroResolution.FindObstacle(Record(newField), Record($"{{'name':'a','type':{oldType}}}"))?.En);

    private static byte[] Bytes(string hex) => Convert.FromHexString(hex.Replace(" ", "", StringComparison.Ordinal));

    private static RecordSchema Record(string fields) =>
        Assert.IsType<RecordSchema>(AvroSchemas.Parse($"{{'type':'record','name':'R','fields':[{fields}]}}".Replace('\'', '"')));
}
