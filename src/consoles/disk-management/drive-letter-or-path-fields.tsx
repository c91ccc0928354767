import type { ReactNode } from 'react';
import { useTranslation } from 'react-i18next';
import { RadioGroup, Select, TextField } from '#ui';

/** A change to a volume's drive letter or mount point (L-14). `remove` removes the mount point. */
export type DriveLetterOrPathAction = 'letter' | 'folder' | 'removeLetter' | 'remove';

export interface DriveLetterOrPathFieldsProps {
  readonly kinds: readonly DriveLetterOrPathAction[];
  readonly kind: DriveLetterOrPathAction;
  readonly onKind: (kind: DriveLetterOrPathAction) => void;
  readonly letters: readonly string[];
  readonly letter: string;
  readonly onLetter: (letter: string) => void;
  /** The mount point. Needed only if `kinds` includes `folder`. */
  readonly path?: string;
  readonly onPath?: (path: string) => void;
}

/** The inputs for choosing a drive letter or mount point, for both new and existing volumes. */
export function DriveLetterOrPathFields(props: DriveLetterOrPathFieldsProps): ReactNode {
  const { t } = useTranslation('consoles-windows');
  const { kind } = props;
  return (
    <div className="k-stack">
      <RadioGroup
        label={t('disk.place.label')}
        labelPlacement="hidden"
        value={kind}
        onChange={props.onKind}
        options={props.kinds.map((id) => ({ id, label: t(`disk.place.${id}`) }))}
      />
      {kind === 'letter' ? (
        <Select
          label={t('disk.place.letterLabel')}
          value={props.letter}
          onChange={props.onLetter}
          options={props.letters.map((each) => ({ id: each, label: `${each}:` }))}
          placeholder={t('disk.partitionWizard.noLetters')}
        />
      ) : null}
      {kind === 'folder' ? (
        <TextField
          label={t('disk.place.pathLabel')}
          value={props.path ?? ''}
          onChange={(path) => props.onPath?.(path)}
          description={t('disk.place.pathHint')}
        />
      ) : null}
    </div>
  );
}
