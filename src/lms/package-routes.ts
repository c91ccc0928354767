import type { LmsPackageConfig } from './lms-package.ts';

const LEVEL_SECTIONS = ['brief', 'play', 'debrief'] as const;
const OUTLINE_SECTIONS = ['course', 'learn', 'handbook', 'try'] as const;
const COURSE_SECTIONS = ['sandbox', 'practice', 'exams'] as const;

/** The first path segment of a route that a package can include. */
export type PackageSection =
  'settings' | (typeof LEVEL_SECTIONS | typeof OUTLINE_SECTIONS | typeof COURSE_SECTIONS)[number];

/** Whether the package is the whole course, which can also play custom levels. */
export const isCoursePackage = ({ levels, outline }: LmsPackageConfig): boolean =>
  levels.length > 1 && outline === undefined;

/** Lists the sections of the game that a package includes. Its files and its links both follow from this list. */
export function listPackageSections(lmsPackage: LmsPackageConfig): readonly PackageSection[] {
  if (lmsPackage.exam !== null) return ['settings', 'practice'];
  const sections = ['settings', ...LEVEL_SECTIONS] as const;
  if (isCoursePackage(lmsPackage)) return [...sections, ...OUTLINE_SECTIONS, ...COURSE_SECTIONS];
  return lmsPackage.outline === undefined ? sections : [...sections, ...OUTLINE_SECTIONS];
}

/** Whether a URL fragment points to a page that the package includes. */
export function isRouteInPackage(lmsPackage: LmsPackageConfig, hash: string): boolean {
  const { levels, exam, outline } = lmsPackage;
  const [name, id = '', part = ''] = hash.replace(/^#\//, '').split(/[/?]/);
  const section = listPackageSections(lmsPackage).find((one) => one === name);
  if (section === undefined) return false;
  if (isCoursePackage(lmsPackage)) return true;
  if (section === 'practice') return id === exam;
  if (section === 'learn') return outline?.steps.includes(`${id}/${part}`) === true;
  return !LEVEL_SECTIONS.some((one) => one === section) || levels.includes(id);
}
