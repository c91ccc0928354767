import type { CourseSettings } from './class-record.ts';

/**
 * Whether importing a roster locks admission unless the instructor decides otherwise. Courses from earlier
 * releases keep their admission state.
 */
export const locksAdmissionOnImport = (course: Pick<CourseSettings, 'gradingVersion'>): boolean =>
  course.gradingVersion !== undefined;
