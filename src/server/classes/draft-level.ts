import { randomInt } from 'node:crypto';
import { DEFAULT_DESIGN, OWN_DESIGN } from '#classroom';
import { buildYear, listReferenceDesigns, toChallengeId } from '#session';
import { HttpError } from '../http/requests.ts';
import { SEED_UPPER_BOUND } from '../secrets.ts';
import type { ClassLabDefinition } from './class-kinds.ts';
import { type LevelProvider, loadLevelOrThrow } from './level-provider.ts';
import { type ClassDraft, draftLab, type LabDraftOptions } from './new-class.ts';

/** Names a level or a year. For a year, an uploaded `level` is its challenge. */
interface LevelRequest extends LabDraftOptions {
  readonly level?: { readonly id: string } | undefined;
  readonly design?: string | undefined;
  /** Overrides `seeds` in a year. */
  readonly yearSeeds?: LabDraftOptions['seeds'];
}

/** Drafts the lab that a request names, which can be a challenge's year. Throws if the request is invalid. */
export function draftRequestedLab(
  id: string,
  levels: LevelProvider,
  { level: uploaded, design, yearSeeds, ...options }: LevelRequest,
): ClassDraft<ClassLabDefinition> {
  const { levelId } = options;
  // A custom level can have an ID that looks like a year's.
  const isLevel = uploaded?.id === levelId || levels.ids().includes(levelId);
  const challengeId = isLevel ? null : toChallengeId(levelId);
  if (challengeId === null) {
    if (design !== undefined) throw new HttpError(400, 'designWithoutYear', levelId);
    return draftLab(id, loadLevelOrThrow(levels, levelId, uploaded), options);
  }
  const challenge = loadLevelOrThrow(levels, challengeId, uploaded);
  if (challenge.yearPlan === undefined) throw new HttpError(400, 'noYear', challengeId);
  const references = listReferenceDesigns(challenge);
  // With own designs, the lab's level supplies only the text and the rules of the year.
  const referenceId = design === undefined || design === OWN_DESIGN ? DEFAULT_DESIGN : design;
  const reference = references.find((one) => one.id === referenceId);
  if (reference === undefined)
    throw new HttpError(400, 'noDesign', [...references.map((one) => one.id), OWN_DESIGN].join(', '));
  const built = buildYear(challenge, reference.design);
  if (!built.ok) throw new HttpError(400, 'referenceNotOperable', referenceId);
  const seeds = yearSeeds ?? options.seeds;
  const draft = draftLab(id, built.value, { ...options, seeds });
  const year = {
    challengeId,
    design: design ?? DEFAULT_DESIGN,
    ...(seeds === 'same' && { seed: randomInt(SEED_UPPER_BOUND) }),
  };
  return { ...draft, definition: { ...draft.definition, year } };
}
