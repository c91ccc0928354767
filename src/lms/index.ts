export { readKept, writeKept } from './kept-text.ts';
export { type Host, LmsLine } from './lms-line.ts';
export type { LmsPackage } from './lms-package.ts';
export { packValue, unpackValue } from './packed-text.ts';
export type { ScormVersion, Standing } from './scorm-api.ts';
export { recordedRunOf, type ShortRun, saveOf, shortRun } from './short-run.ts';
export { type LevelStanding, standingOf } from './standing.ts';
