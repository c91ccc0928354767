export { outline, readonlyArray, readonlyObject, titlesSchema, trusted } from './builders.ts';
