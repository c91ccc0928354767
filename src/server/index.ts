export { type ClassServer, makeClassServer } from './class-server.ts';
export type { ExamSource } from './exam/full-paper.ts';
export { JudgeProcess } from './judge/judge-process.ts';
export { type LtiSettings, ltiSettingsSchema, readLtiSettings, toolAddresses } from './lti/platforms.ts';
export { ClassStore } from './store/class-store.ts';
export { openPostgres } from './store/postgres.ts';
export { openSqlite } from './store/sqlite.ts';
