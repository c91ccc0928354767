import { lazyView } from '#ui';

const load = () => import('./shift-views.tsx');

export const LazyShiftStatus = lazyView(async () => (await load()).ShiftStatus);
export const LazyShiftDiagnoses = lazyView(async () => (await load()).ShiftDiagnoses);
