import { lazyWithTexts } from '../../../shell/lazy-with-texts.ts';

const load = () => import('./shift-views.tsx');

export const LazyShiftStatus = lazyWithTexts(async () => (await load()).ShiftStatus, 'shift');
export const LazyShiftDiagnoses = lazyWithTexts(async () => (await load()).ShiftDiagnoses, 'shift');
