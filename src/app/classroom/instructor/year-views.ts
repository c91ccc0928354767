import { lazyWithTexts } from '../../shell/lazy-with-texts.ts';

// Only a class that plays a year loads these views.

export const ClassYears = lazyWithTexts(async () => (await import('./class-years.tsx')).ClassYears, 'year');

export const WatchedYear = lazyWithTexts(
  async () => (await import('./watched-year.tsx')).WatchedYear,
  'year',
);

export const YearResult = lazyWithTexts(
  async () => (await import('../../year/result-page.tsx')).ResultPage,
  'year',
);
