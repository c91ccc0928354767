const COURSE_ROLE = /^(?:http:\/\/purl\.imsglobal\.org\/vocab\/lis\/v2\/membership[#/]|(?=\w+$))(\w+)/;
const STAFF_ROLE = /[#/](?:Administrator|SysAdmin|Faculty|Instructor|Staff)$/;

/**
 * Whether LTI roles identify a learner, who gets a seat and a grade. Course roles take precedence, because
 * Canvas also lists a user's roles elsewhere in the institution. A user without roles is a learner.
 */
export function isLearner(roles: readonly string[]): boolean {
  const courseRoles = roles
    .flatMap((role) => COURSE_ROLE.exec(role)?.[1] ?? [])
    .filter((role) => role !== 'Member');
  if (courseRoles.length > 0) return courseRoles.some((role) => role === 'Learner' || role === 'Student');
  return !roles.some((role) => STAFF_ROLE.test(role));
}
