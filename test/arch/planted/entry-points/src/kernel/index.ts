export { hashOf } from './hash.ts';
export * from './time.ts';
export type * from './log.ts';
