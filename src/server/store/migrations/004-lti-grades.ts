export const ltiGrades: readonly string[] = [];
