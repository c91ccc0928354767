import type { Generation } from '#domain';
import { isAvailableIn } from '#domain/selectors';
import type { FormFieldsByKind, LevelFileInput } from '#levels';

type Level = Pick<LevelFileInput, 'generation' | 'challenge' | 'causes'>;

/** The conditions, constraints, fault targets, resource types and skills that only one generation has. */
const exclusiveEntries: Readonly<Record<Generation, readonly string[]>> = {
  '2003': [
    'exchangeInstalled',
    'exchangeRemoved',
    'nodesUpdated',
    'evsOnline',
    'nodesBackedUp',
    'quorumWithoutDisk',
    'serviceAccountReady',
    'serviceAccountMade',
    'keepLogs',
    'keepRecoverable',
    'keepDatabases',
    'ownerOfEvs',
    'Microsoft Exchange System Attendant',
    'Microsoft Exchange Information Store',
    'exchange',
    'backup',
    'balancing',
  ],
  current: [
    'clusterValidated',
    'witnessOnline',
    'majorityPresent',
    'nodesPatched',
    'repairFirst',
    'rollingUpdate',
    'validateFirst',
    'witnessFirst',
  ],
};

/** Whether a list entry can apply to the level's generation. */
export const suitsGeneration = (level: Level, entry: string): boolean =>
  (['2003', 'current'] as const).every(
    (generation) => isAvailableIn(level, { generation }) || !exclusiveEntries[generation].includes(entry),
  );

/** Lists the kinds that a level can use. `selected` is always kept, so that the form shows what the file says. */
export function listOfferedKinds(
  level: Level,
  forms: FormFieldsByKind,
  selected?: string,
): readonly string[] {
  const hasExchange = isAvailableIn(level, { generation: '2003' });
  const isOffered = (kind: string) =>
    // A design challenge has exactly one condition, which no other level can use.
    (kind === 'designSubmitted') === (level.challenge !== undefined) &&
    (kind !== 'causeFixed' || level.causes !== undefined) &&
    (hasExchange || !forms[kind]?.some(({ name }) => name === 'evs')) &&
    suitsGeneration(level, kind);
  return Object.keys(forms).filter((kind) => kind === selected || isOffered(kind));
}
