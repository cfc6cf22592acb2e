using KafkaQuiz.TestReport;

// Each argument is the output folder of one ./test.
return Summary.Print([.. args.Select(folder => new TestRun(folder))]) ? 0 : 1;
