import type { Design } from '#domain';
import type { CompiledLevel } from '#levels';
import { buildYear, createSession, type DesignProblem, listReferenceDesigns, toYearLevelId } from '#session';
import { canOpenReferences } from '../challenge/results/reference-access.ts';
import { listSubmittedDesigns } from '../challenge/results/submitted-designs.ts';
import { loadAnyLevel } from '../game/custom-levels/load-any-level.ts';
import { replaceLevelRun } from '../game/level-runs.ts';
import { createRandomSeed } from '../game/random-seed.ts';
import { navigate } from '../platform/routes/use-route.ts';
import type { AppServices } from '../platform/services.ts';
import { readCurrentRun } from '../platform/store/runs.ts';

/** A design with which a year can start. Its ID is that of a reference design, or null for the trainee's own. */
export interface DesignChoice {
  readonly id: string | null;
  readonly design: Design;
}

/** Loads a challenge, the designs that the trainee can use, and the outcome of any earlier year. */
export async function loadYearChoices({ storage }: AppServices, challengeId: string) {
  const challenge = await loadAnyLevel(storage, challengeId);
  const [[own], hasReferences, run] = await Promise.all([
    listSubmittedDesigns(storage, challenge),
    canOpenReferences(storage, challengeId, 'solo'),
    readCurrentRun(storage, toYearLevelId(challengeId)),
  ]);
  const choices: readonly DesignChoice[] = [
    ...(own === undefined ? [] : [{ id: null, design: own }]),
    ...(hasReferences ? listReferenceDesigns(challenge) : []),
  ];
  return { challenge, choices, outcome: run?.outcome ?? null };
}

/** Replaces the challenge's year with a new one and opens it, or returns why the design cannot be operated. */
export async function startYear(
  services: AppServices,
  challenge: CompiledLevel,
  design: Design,
  chosenSeed: number | null,
): Promise<readonly DesignProblem[]> {
  const built = buildYear(challenge, design);
  if (!built.ok) return built.error;
  const session = createSession({ level: built.value, seed: chosenSeed ?? createRandomSeed() });
  if (chosenSeed !== null) session.submit({ type: 'markYear', mark: 'chosenSeed' });
  await replaceLevelRun(services, session);
  navigate({ screen: 'year', levelId: challenge.id, isRun: true });
  return [];
}
