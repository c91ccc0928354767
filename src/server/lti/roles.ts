const COURSE_ROLE = /^(?:http:\/\/purl\.imsglobal\.org\/vocab\/lis\/v2\/membership[#/]|(?=\w+$))(\w+)/;
const STAFF_ROLE = /[#/](?:Administrator|SysAdmin|Faculty|Instructor|Staff)$/;

/** A learner gets a seat and a grade, and an instructor gets the gradebook. A visitor gets neither. */
export type LaunchRole = 'learner' | 'instructor' | 'visitor';

/**
 * Interprets LTI roles. Course roles take precedence, because Canvas also lists a user's roles elsewhere in
 * the institution. Teaching assistants are instructors, and a user without roles is a learner.
 */
export function getLaunchRole(roles: readonly string[]): LaunchRole {
  const courseRoles = roles
    .flatMap((role) => COURSE_ROLE.exec(role)?.[1] ?? [])
    .filter((role) => role !== 'Member');
  const has = (...names: readonly string[]) => names.some((name) => courseRoles.includes(name));
  if (has('Learner', 'Student')) return 'learner';
  if (has('Instructor', 'TeachingAssistant')) return 'instructor';
  return courseRoles.length > 0 || roles.some((role) => STAFF_ROLE.test(role)) ? 'visitor' : 'learner';
}
