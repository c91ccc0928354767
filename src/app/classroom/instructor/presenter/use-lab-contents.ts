import { useTranslation } from 'react-i18next';
import { type CourseActivity, getLabActivity, getLevelStorageKey } from '#classroom';
import { getLocalizedLevelText } from '../../../game/level-text.ts';
import type { ApiError } from '../../../platform/api/api-request.ts';
import { useResolvedValue } from '../../../shell/use-resolved-value.ts';
import { useInstructorApi } from '../data/instructor-api.ts';
import { fetchClassLevel, listDebriefedDesks } from '../data/seat-runs.ts';
import { useClassSnapshot } from '../data/use-class.ts';
import { useSeatRuns } from '../debrief/use-seat-runs.ts';
import { listCommonFindings } from '../findings/common-findings.ts';
import { useClassFindings } from '../findings/use-class-findings.ts';
import { listDebriefContents } from './debrief-content.ts';
import { listLabContents, type SlideContent } from './slides.ts';

/** Loads a lab's progress slides and, only if the lab has finished, its class debrief. */
export function useLabContents(
  lab: CourseActivity,
  isFinished: boolean,
): { readonly contents: readonly SlideContent[]; readonly problem: ApiError | null } {
  const { i18n } = useTranslation();
  const api = useInstructorApi();
  // The debrief of a challenge or a year replays nothing, so it can follow the results as they are verified.
  const isReplayed = isFinished && getLabActivity(lab).debrief === 'timeline';
  const { now: snapshot, problem } = useClassSnapshot(lab.id, !isReplayed);
  const desks = isReplayed ? listDebriefedDesks(snapshot?.desks ?? []) : [];
  const replays = useSeatRuns(desks);
  const { findings, problem: failure } = useClassFindings(isReplayed ? lab.id : null);
  const levelKey = snapshot === null ? '' : getLevelStorageKey(snapshot.class.settings);
  const level = useResolvedValue(async () => (levelKey ? fetchClassLevel(api, levelKey) : null), levelKey);
  if (snapshot === null) return { contents: [{ kind: 'loading' }], problem };
  const progress = listLabContents(snapshot);
  if (!isFinished) return { contents: progress, problem };
  if (level === null || replays.done < desks.length || (isReplayed && findings?.pending !== 0))
    return { contents: [...progress, { kind: 'loading' }], problem: replays.problem ?? failure };
  if (!level.ok) return { contents: progress, problem: level.error };
  const text = getLocalizedLevelText(level.value, i18n.language);
  const common = listCommonFindings(findings?.labs ?? []);
  const debrief = text === null ? [] : listDebriefContents(level.value, text, desks, replays.runs, common);
  return { contents: [...progress, ...debrief], problem: problem ?? replays.problem };
}
