import { lanes } from './deprecated.ts';

export const hashOf = lanes;
