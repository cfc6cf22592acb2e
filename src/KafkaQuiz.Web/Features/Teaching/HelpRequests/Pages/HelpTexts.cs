namespace KafkaQuiz.Web.Features.Teaching.HelpRequests.Pages;

/// <summary>What learners are told about who can see their workspace.</summary>
internal static class HelpTexts
{
    public static string Shared => T(
        "과제인 실습이므로 수업의 강사와 조교가 내 명령과 출력, 클러스터를 볼 수 있습니다. 작업 기록은 마감 뒤에도 남고, 열람은 모두 기록됩니다.",
        "This lab is assigned, so your class's staff can see your commands, output and cluster, also later in your work log. "
        + "Each view is logged.");

    public static string SharedAfterAsking => T(
        "도움을 요청하면 수업의 강사와 조교가 이전에 입력한 것을 포함해 내 명령과 출력을 볼 수 있습니다. 열람은 모두 기록됩니다.",
        "Once you ask, your class's staff can see your commands and output, including the earlier ones. Each view is logged.");

    public static string TerminalsStored => T(
        "지금 터미널에 있는 내용이 요청과 함께 저장됩니다.", "The present text of your terminals is stored with the request.");

    public static string CodeSharedAfterAsking => T(
        "요청을 보내면 강사와 조교가 이 페이지 편집기의 코드를 이후 수정한 내용까지 볼 수 있습니다. 내 컴퓨터의 파일은 보이지 않습니다.",
        "Once you ask, the staff can see the code in this page's editor, including later changes, but no files on your computer.");

    public static string CodeShared => T(
        "도움을 요청했으므로 강사와 조교가 편집기의 현재 코드도 볼 수 있습니다.",
        "You have asked for help, so the staff can also see the current code in your editor.");
}
