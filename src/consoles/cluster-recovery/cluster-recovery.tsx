import type { ReactNode } from 'react';
import { useTranslation } from 'react-i18next';
import type { CommandOf, World } from '#domain';
import { rows } from '#domain/selectors';
import { Select, useCloseWindow, Wizard, WizardError, type WizardPage } from '#ui';
import type { ConsoleProps } from '../shared/console-props.ts';
import { useDraft } from '../shared/draft.ts';
import { getRejectionMessage } from '../shared/reason-text.ts';
import { useCommands } from '../shared/use-commands.tsx';
import '../shared/windows-consoles.css';

type Replacement = Omit<CommandOf<'replaceDiskResource'>, 'type'>;

/** The Server Cluster Recovery Utility, which moves a disk resource's dependencies to a new one (H-32). */
export function ClusterRecovery({ session, node, world }: ConsoleProps): ReactNode {
  const { t } = useTranslation('consoles-cluadmin');
  const commands = useCommands(session, node);
  const close = useCloseWindow();
  const { fields: replacement, change } = useDraft<Replacement>({ resource: '', by: '' });
  const options = rows(world, 'resource')
    .filter(({ resourceType }) => resourceType === 'Physical Disk')
    .map(({ name }) => ({ id: name, label: name }));
  const command = { type: 'replaceDiskResource', ...replacement } as const;
  const isComplete = replacement.resource !== '' && replacement.by !== '';
  const error = isComplete ? getRejectionMessage(commands.query(command)) : t('recovery.selectBoth');
  const gate = { canNext: error === '', nextDisabledReason: error === '' ? undefined : error };
  const pages: readonly WizardPage[] = [
    {
      id: 'welcome',
      kind: 'welcome',
      title: t('recovery.task'),
      content: (
        <div className="k-stack">
          <p>{t('recovery.welcome')}</p>
          <p>{t('recovery.prerequisites')}</p>
        </div>
      ),
    },
    {
      id: 'resources',
      title: t('recovery.resources'),
      subtitle: t('recovery.resourcesSub'),
      content: (
        <>
          {options.length === 0 ? (
            <p>{t('recovery.noDisks')}</p>
          ) : (
            <div className="k-stack">
              {(['resource', 'by'] as const).map((field) => (
                <Select
                  key={field}
                  label={t(`recovery.field.${field}`)}
                  options={options}
                  value={replacement[field] === '' ? null : replacement[field]}
                  onChange={(name) => change({ [field]: name })}
                />
              ))}
              <p className="k-note">{t('recovery.resourcesHint')}</p>
            </div>
          )}
          <WizardError reason={gate.nextDisabledReason} />
        </>
      ),
      ...gate,
    },
    {
      id: 'confirm',
      title: t('recovery.confirm'),
      subtitle: t('recovery.confirmSub'),
      content: <Dependents world={world} {...replacement} />,
      onNext: () => commands.submit(command).ok,
      ...gate,
    },
    {
      id: 'done',
      kind: 'finish',
      title: t('recovery.done'),
      canBack: false,
      canCancel: false,
      content: (
        <div className="k-stack">
          <p>{t('recovery.doneText', { ...replacement })}</p>
          <p>
            <b>{t('recovery.noData')}</b>
          </p>
          <p>{t('recovery.nextSteps', { resource: replacement.resource })}</p>
        </div>
      ),
    },
  ];
  return (
    <Wizard
      title={t('desktop.console.cluster-recovery')}
      presentation="window"
      pages={pages}
      onFinish={close}
      onCancel={close}
    />
  );
}

/** Lists the resources whose dependencies the utility will change. */
function Dependents({ world, resource, by }: Replacement & { readonly world: World }): ReactNode {
  const { t } = useTranslation('consoles-cluadmin');
  const dependents = rows(world, 'resource').filter(({ dependsOn }) =>
    dependsOn.some((id) => world.entities.resource[id]?.name === resource),
  );
  if (dependents.length === 0) return <p>{t('recovery.noDependents', { resource })}</p>;
  return (
    <div className="k-stack">
      <p>{t('recovery.dependents', { resource, by })}</p>
      <ul className="k-summary">
        {dependents.map(({ id, name }) => (
          <li key={id}>{name}</li>
        ))}
      </ul>
    </div>
  );
}
