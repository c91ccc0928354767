import type { ReactNode } from 'react';
import { useTranslation } from 'react-i18next';
import type { FailbackPolicy, Group } from '#domain';
import { CheckBox, NumberField, RadioGroup, TextField } from '#ui';
import { CommandSheet } from '../../shared/command-dialogs.tsx';
import { type Draft, useDraft } from '../../shared/draft.ts';
import type { ClusterDialogProps } from '../cluster-dialog-props.ts';
import { createGroupDraft, type GroupDraft, groupDraftToCommands } from '../model/group-draft.ts';
import { groupDisplayState } from '../model/states.ts';
import { OwnersField } from './owners-field.tsx';
import { ReadOnlyPropertyList } from './read-only-property-list.tsx';

/** A group's property sheet, with General, Failover and Failback tabs (U-31). */
export function GroupSheet({
  world,
  commands,
  group,
  onClose,
}: ClusterDialogProps & { group: Group }): ReactNode {
  const { t } = useTranslation('consoles-cluadmin');
  const draft = useDraft(() => createGroupDraft(world, group));
  const { fields, bind } = draft;
  const general = (
    <>
      <TextField label={t('field.name')} {...bind('name')} />
      <TextField label={t('field.description')} {...bind('description')} />
      <OwnersField kind="preferred" world={world} {...bind('preferredOwners')} />
      <ReadOnlyPropertyList
        lines={[
          [t('field.state'), t(`state.${groupDisplayState(world, group).key}`)],
          [t('field.node'), world.entities.node[group.owner]?.name ?? ''],
        ]}
      />
    </>
  );
  return (
    <CommandSheet
      title={t('properties.title', { name: group.name })}
      icon="group"
      hasApply
      showsWarnings
      commands={commands}
      changes={groupDraftToCommands(world, group, fields)}
      onClose={onClose}
      tabs={[
        { id: 'general', label: t('tab.general'), content: general },
        { id: 'failover', label: t('tab.failover'), content: <FailoverPage {...draft} /> },
        { id: 'failback', label: t('tab.failback'), content: <FailbackPage {...draft} /> },
      ]}
    />
  );
}

/** The Failover tab, which sets the failover threshold and period (P-1, P-2). */
export function FailoverPage({ bind }: Draft<GroupDraft>): ReactNode {
  const { t } = useTranslation('consoles-cluadmin');
  return (
    <>
      <NumberField label={t('field.threshold')} {...bind('failoverThreshold')} min={0} max={9999} />
      <NumberField
        label={t('field.period')}
        {...bind('failoverPeriodHours')}
        min={0}
        max={1193}
        unit={t('unit.hours')}
      />
      <p>{t('properties.failoverHint')}</p>
    </>
  );
}

/** The Failback tab, which sets whether failback is allowed and during which hours (P-3, P-4). */
export function FailbackPage({ fields, change }: Draft<GroupDraft>): ReactNode {
  const { t } = useTranslation('consoles-cluadmin');
  const { failback } = fields;
  const hours = failback.kind === 'window' ? failback : { from: 22, to: 4 };
  const set = (next: FailbackPolicy) => change({ failback: next });
  return (
    <>
      <RadioGroup
        label={t('tab.failback')}
        labelPlacement="hidden"
        value={failback.kind === 'prevent' ? 'prevent' : 'allow'}
        onChange={(id) => set(id === 'allow' ? { kind: 'immediate' } : { kind: 'prevent' })}
        options={[
          { id: 'prevent', label: t('properties.preventFailback') },
          { id: 'allow', label: t('properties.allowFailback') },
        ]}
      />
      {failback.kind === 'prevent' ? null : (
        <div className="properties-indent">
          <CheckBox
            isChecked={failback.kind === 'window'}
            onChange={(isWindow) =>
              set(isWindow ? { kind: 'window', from: hours.from, to: hours.to } : { kind: 'immediate' })
            }
          >
            {t('properties.failbackBetween')}
          </CheckBox>
          {failback.kind === 'window' ? (
            <div className="wizard-row">
              <NumberField
                label={t('properties.from')}
                value={hours.from}
                onChange={(from) => set({ kind: 'window', from, to: hours.to })}
                min={0}
                max={23}
                unit={t('unit.oClock')}
              />
              <NumberField
                label={t('properties.to')}
                value={hours.to}
                onChange={(to) => set({ kind: 'window', from: hours.from, to })}
                min={0}
                max={23}
                unit={t('unit.oClock')}
              />
            </div>
          ) : (
            <p>{t('properties.failbackImmediately')}</p>
          )}
          {fields.preferredOwners.length === 0 ? <p>{t('properties.failbackNeedsPreferred')}</p> : null}
        </div>
      )}
    </>
  );
}
