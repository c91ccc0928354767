export { outline, readonlyArray, readonlyObject, titlesSchema, unchecked } from './builders.ts';
