import {
  awardYearMedal,
  buildScoreReport,
  getYearScores,
  type ScoreReport,
  type World,
  YEAR_MS,
} from '#domain';

/** Builds the report of a year in production. The customer's target takes the place of par. */
export function scoreYear(world: World): ScoreReport {
  const report = buildScoreReport(world, { horizonMs: YEAR_MS, floorUserMs: null });
  const year = getYearScores(world);
  return { ...report, year, medal: report.outcome === 'won' ? awardYearMedal(world) : 'none' };
}
