import { useTranslation } from 'react-i18next';
import { recordSetupSteps } from '#authoring';
import { createAppendEdits } from './draft.ts';
import { toLevelKey } from './draft-errors.ts';
import { SelectField } from './fields.tsx';
import { EditorPlayModeButton } from './hardware-section.tsx';
import { PendingRecordingPrompt } from './pending-recording.tsx';
import { EditorSection, focusSection } from './section.tsx';
import { useDraft } from './use-draft.ts';

const exchange: readonly string[] = [
  'windows-prepared',
  'two-node-cluster',
  'msdtc',
  'exchange-on-node1',
  'exchange-on-node2',
];

/** The preset combinations that the editor offers. */
const combinations = {
  nothing: [],
  windows: ['windows-prepared'],
  cluster: ['windows-prepared', 'two-node-cluster', 'msdtc'],
  exchange,
  mail: [...exchange, 'first-evs'],
  servicePack: [...exchange, 'exchange-sp1', 'first-evs'],
  two: [...exchange, 'first-evs', 'second-evs-two-disks'],
} satisfies Readonly<Record<string, readonly string[]>>;

type Combination = keyof typeof combinations;

const SETUP_DURATION = '48h';

/** Edits the level's starting state, which consists of presets and any recorded setup steps. */
export function StartingStateSection() {
  const { t } = useTranslation('editor');
  const { draft, state } = useDraft();
  const { past } = state.level;
  const steps = past?.steps ?? [];
  const ids = Object.keys(combinations) as Combination[];
  const chosen: Combination | 'own' =
    ids.find((id) => combinations[id].join() === (past?.presets ?? []).join()) ?? 'own';
  const edit = (path: readonly string[], value: unknown) => ({ file: 'level.yaml', path, value });
  return (
    <EditorSection id="start" values={[toLevelKey(['past'])]} title={t('start.title')} text={t('start.text')}>
      <SelectField
        label={t('start.ready')}
        valueKeys={[toLevelKey(['past', 'presets']), 'presets/']}
        value={chosen}
        options={[
          ...ids.map((id) => ({ id: id as Combination | 'own', text: t(`start.combination.${id}`) })),
          ...(chosen === 'own' ? [{ id: chosen, text: t('start.own') }] : []),
        ]}
        onChange={(id) => {
          if (id === 'own') return;
          const presets = combinations[id];
          if (presets.length === 0 && steps.length === 0) draft.edit([edit(['past'], undefined)]);
          else if (past === undefined) draft.edit([edit(['past'], { presets, lasts: SETUP_DURATION })]);
          else draft.edit([edit(['past', 'presets'], presets)]);
        }}
      />
      <p className="editor-hint">{t('start.needs')}</p>
      {steps.length > 0 && (
        <div className="app-row">
          <p>{t('start.steps', { count: steps.length })}</p>
          <button
            type="button"
            className="app-button"
            data-size="small"
            onClick={() => {
              draft.edit([edit(['past', 'steps'], undefined)]);
              focusSection('start');
            }}
          >
            {t('start.clear')}
          </button>
        </div>
      )}
      <PendingRecordingPrompt
        mode="start"
        text={() => t('pending.start')}
        actions={[
          {
            text: t('pending.take'),
            apply: (session) => {
              const played = recordSetupSteps(session);
              draft.edit([
                ...(past === undefined ? [edit(['past'], {})] : []),
                ...createAppendEdits('level.yaml', ['past', 'steps'], steps, played.steps),
                edit(['past', 'lasts'], played.lasts),
              ]);
            },
          },
        ]}
      />
      <EditorPlayModeButton mode="start" text={t('start.open')} />
    </EditorSection>
  );
}
