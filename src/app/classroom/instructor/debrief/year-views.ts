import { lazyView } from '#ui';

// Only a class that plays a year loads these views.

export const ClassYears = lazyView(async () => (await import('./class-years.tsx')).ClassYears);

export const WatchedYear = lazyView(async () => (await import('../watch/watched-year.tsx')).WatchedYear);

export const YearResult = lazyView(async () => (await import('../../../year/result-page.tsx')).ResultPage);
