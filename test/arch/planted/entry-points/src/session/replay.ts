import { canonical as serialize, hashOf } from '#kernel';
import * as kernel from '#kernel';

export const used = [serialize, hashOf, kernel.hashOf, kernel.lanes];
