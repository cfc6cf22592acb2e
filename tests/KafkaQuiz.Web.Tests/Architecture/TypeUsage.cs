using System.Reflection;
using System.Reflection.Emit;

namespace KafkaQuiz.Web.Tests.Architecture;

/// <summary>Reads from compiled code which types a type uses. Unlike <c>using</c> lines, this also covers Razor components.</summary>
internal static class TypeUsage
{
    public const BindingFlags Declared =
        BindingFlags.DeclaredOnly | BindingFlags.Public | BindingFlags.NonPublic | BindingFlags.Instance | BindingFlags.Static;

    private static readonly Dictionary<short, OpCode> OpCodesByValue = typeof(OpCodes).GetFields()
        .Select(field => (OpCode)field.GetValue(null)!)
        .ToDictionary(code => code.Value);

    /// <summary>The types in the declaration, the signatures and the method bodies of a type, with their type arguments.</summary>
    public static IEnumerable<Type> UsedBy(Type type)
    {
        var used = new List<Type?> { type.BaseType };
        used.AddRange(type.GetInterfaces());
        used.AddRange(type.GetFields(Declared).Select(field => field.FieldType));
        foreach (var method in type.GetMethods(Declared).Concat<MethodBase>(type.GetConstructors(Declared)))
        {
            used.Add((method as MethodInfo)?.ReturnType);
            used.AddRange(method.GetParameters().Select(parameter => parameter.ParameterType));
            foreach (var member in MembersInBody(method))
            {
                used.Add(member as Type ?? member.DeclaringType);
                if (member is MethodInfo { IsGenericMethod: true } generic) used.AddRange(generic.GetGenericArguments());
            }
        }

        return used.OfType<Type>().SelectMany(WithArguments).Distinct();
    }

    /// <summary>The type as it stands in a source file: lambdas and state machines are compiled into nested types.</summary>
    public static Type Outermost(Type type) => type.DeclaringType is { } outer ? Outermost(outer) : type;

    private static IEnumerable<Type> WithArguments(Type type)
    {
        if (type.IsGenericParameter) return [];
        if (type.HasElementType) return WithArguments(type.GetElementType()!);
        if (!type.IsConstructedGenericType) return [type];
        return type.GenericTypeArguments.SelectMany(WithArguments).Append(type.GetGenericTypeDefinition());
    }

    public static IEnumerable<MemberInfo> MembersInBody(MethodBase method)
    {
        var body = method.GetMethodBody()?.GetILAsByteArray() ?? [];
        var typeArguments = method.DeclaringType!.GetGenericArguments();
        var methodArguments = method.IsGenericMethod ? method.GetGenericArguments() : null;
        for (int position = 0; position < body.Length;)
        {
            bool hasTwoBytes = body[position] == 0xFE;
            var code = OpCodesByValue[hasTwoBytes ? unchecked((short)(0xFE00 | body[position + 1])) : body[position]];
            position += code.Size;
            if (code.OperandType is OperandType.InlineField or OperandType.InlineMethod or OperandType.InlineType or OperandType.InlineTok)
                yield return method.Module.ResolveMember(BitConverter.ToInt32(body, position), typeArguments, methodArguments)!;
            position += OperandSize(code, body, position);
        }
    }

    private static int OperandSize(OpCode code, byte[] body, int position) => code.OperandType switch
    {
        OperandType.InlineNone => 0,
        OperandType.ShortInlineBrTarget or OperandType.ShortInlineI or OperandType.ShortInlineVar => 1,
        OperandType.InlineVar => 2,
        OperandType.InlineI8 or OperandType.InlineR => 8,
        OperandType.InlineSwitch => 4 + (4 * BitConverter.ToInt32(body, position)),
        _ => 4,
    };
}
