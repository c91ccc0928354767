import type { TFunction } from 'i18next';
import { type ReactNode, useEffect, useState } from 'react';
import { useTranslation } from 'react-i18next';
import type { ComputerNode, Job, World } from '#domain';
import { findNodeByName } from '#domain/selectors';
import { MessageBox, RadioGroup, useCloseWindow, Wizard, WizardError, type WizardPage } from '#ui';
import { PrerequisiteCheckPage } from '../shared/check-page.tsx';
import type { ConsoleProps } from '../shared/console-props.ts';
import { ExchangeProgressPage } from '../shared/exchange-progress-page.tsx';
import { findLatestJob } from '../shared/setup-progress.ts';
import { type CommandWizard, useCommandWizard } from '../shared/use-command-wizard.tsx';
import { useCommands } from '../shared/use-commands.tsx';
import {
  createSetupWizardState,
  ForestPrepAccountPage,
  getProposedFullAdministrator,
} from './account-page.tsx';
import { ComponentPage } from './component-page.tsx';
import {
  buildExchangeSetupCommand,
  getCompletionMessageKey,
  getComponentActionLabelKey,
  isInstallAction,
  type SetupForm,
  setupJobKinds,
} from './setup-form.ts';
import {
  createSetupWizardSpec,
  type ExchangeSetupPageId,
  exchangeSetupPageIds,
  getVisiblePage,
} from './setup-wizard-model.ts';
import '../shared/windows-consoles.css';

/** The Exchange Setup wizard (E-33 to E-39). Closing the window does not stop an installation. */
export function ExchangeSetup({ session, node, world }: ConsoleProps): ReactNode {
  const { t } = useTranslation('consoles-exchange');
  const commands = useCommands(session);
  const close = useCloseWindow();
  const wizard = useCommandWizard(
    createSetupWizardSpec(node),
    () => createSetupWizardState(world, node),
    () => 'checks',
    commands,
  );
  const [isNoticeOpen, setNoticeOpen] = useState(false);
  const { draft, goTo } = wizard;
  const { fields, change } = draft;
  const computer = findNodeByName(world, node);
  const job = computer === undefined ? null : findLatestJob(world, computer, setupJobKinds);
  const isRunning = job?.state === 'running';
  useEffect(() => {
    if (isRunning) goTo('progress');
  }, [isRunning, goTo]);
  const result = commands.query(buildExchangeSetupCommand(fields, node));
  const content: Readonly<Record<ExchangeSetupPageId, ReactNode>> = {
    welcome: <WelcomePage node={node} installed={computer?.exchange ?? null} />,
    licence: (
      <div className="k-stack">
        <p className="k-paper c-sunken">{t('setup.licenceText')}</p>
        <RadioGroup
          label={t('setup.agreement')}
          labelPlacement="hidden"
          value={fields.agreed ? 'agree' : 'disagree'}
          onChange={(answer) => change({ agreed: answer === 'agree' })}
          options={[
            { id: 'agree', label: t('setup.agree') },
            { id: 'disagree', label: t('setup.disagree') },
          ]}
        />
        <WizardError reason={fields.agreed ? undefined : t('setup.mustAgree')} />
      </div>
    ),
    components: (
      <ComponentPage
        form={fields}
        onChange={change}
        rejection={wizard.validatePage('components')}
        computer={computer}
      />
    ),
    account: <ForestPrepAccountPage world={world} {...draft} />,
    checks: <PrerequisiteCheckPage result={result} action={fields.action} />,
    summary: <SummaryPage form={fields} world={world} computer={computer} />,
    progress: job === null ? null : <ExchangeProgressPage node={node} job={job} now={world.now} />,
    completion: <CompletionPage node={node} job={job} world={world} />,
  };
  const onNext: Partial<Record<ExchangeSetupPageId, () => boolean>> = {
    checks: () => {
      if (world.cluster === null || !isInstallAction(fields)) return true;
      setNoticeOpen(true);
      return false;
    },
    summary: wizard.submit,
  };
  const pages = exchangeSetupPageIds.map((id): WizardPage<ExchangeSetupPageId> => {
    const next = onNext[id];
    const isOver = id === 'progress' || id === 'completion';
    return {
      id,
      title: id === 'completion' && job?.state === 'failed' ? t('setup.failed') : t(`setup.${id}`),
      ...(id === 'welcome' || id === 'completion' ? {} : { subtitle: t(`setup.${id}Sub`) }),
      kind: id === 'welcome' ? 'welcome' : id === 'completion' ? 'finish' : 'interior',
      canBack: !isOver,
      canCancel: !isOver,
      content: content[id],
      isSkipped: id === 'account' && getProposedFullAdministrator(world, fields) === null,
      ...getNextButtonState(id, fields, wizard.gate, t),
      ...(next === undefined ? {} : { onNext: next }),
    };
  });
  return (
    <>
      <Wizard
        title={t('setup.title')}
        presentation="window"
        pages={pages}
        pageId={getVisiblePage(wizard.page, isRunning)}
        onPageChange={goTo}
        onFinish={close}
        onCancel={close}
      />
      {isNoticeOpen && world.cluster !== null ? (
        <MessageBox
          kind="info"
          title={t('setup.clusterAware.title')}
          onAnswer={() => {
            setNoticeOpen(false);
            goTo('summary');
          }}
        >
          {t('setup.clusterAware.text', { cluster: world.cluster.name })}
        </MessageBox>
      ) : null}
    </>
  );
}

type Translate = TFunction<'consoles-exchange'>;

/** Returns whether Next is enabled on a page and, if not, why. */
function getNextButtonState(
  id: ExchangeSetupPageId,
  fields: SetupForm,
  gate: CommandWizard<SetupForm, ExchangeSetupPageId>['gate'],
  t: Translate,
) {
  const localReasons = {
    licence: fields.agreed ? undefined : t('setup.mustAgree'),
    progress: t('setup.working'),
  };
  if (id === 'completion') return { canNext: true };
  if (id !== 'licence' && id !== 'progress') return gate(id);
  return { canNext: localReasons[id] === undefined, nextDisabledReason: localReasons[id] };
}

function WelcomePage({ node, installed }: { node: string; installed: ComputerNode['exchange'] }): ReactNode {
  const { t } = useTranslation('consoles-exchange');
  const hint = installed?.version === '2000' ? 'welcomeOld' : 'welcomeInstalled';
  return (
    <div className="k-stack">
      <p>{t('setup.welcomeText', { node })}</p>
      <p>{t(`setup.${installed === null ? 'welcomeHint' : hint}`)}</p>
    </div>
  );
}

function SummaryPage({
  form,
  world,
  computer,
}: {
  form: SetupForm;
  world: World;
  computer: ComputerNode | undefined;
}): ReactNode {
  const { t } = useTranslation('consoles-exchange');
  const cluster = world.cluster?.name ?? null;
  const administrator = getProposedFullAdministrator(world, form);
  if (!isInstallAction(form)) {
    return (
      <div className="k-stack">
        <h3 className="k-heading">{t('setup.summaryActions')}</h3>
        <ul className="k-summary">
          <li>{t(`setup.action.${form.action}`)}</li>
          {administrator === null ? null : (
            <li>{t('setup.summaryAdministrator', { account: administrator })}</li>
          )}
        </ul>
      </div>
    );
  }
  return (
    <div className="k-stack">
      <h3 className="k-heading">{t('setup.summaryActions')}</h3>
      <ul className="k-summary">
        {form.chosen.map((component) => (
          <li key={component}>
            {t(`setup.action.${getComponentActionLabelKey(computer)}`)}: {t(`setup.component.${component}`)}
          </li>
        ))}
        <li>{t('setup.summaryPath', { path: form.path.trim() })}</li>
        {cluster === null ? null : <li>{t('setup.summaryCluster', { cluster })}</li>}
      </ul>
    </div>
  );
}

function CompletionPage(props: { node: string; job: Job | null; world: World }): ReactNode {
  const { node, job, world } = props;
  const { t } = useTranslation('consoles-exchange');
  if (job?.state !== 'done') return <p>{t('setup.failedInterrupted')}</p>;
  if (job.jobKind === 'prepareForest') return <p>{t('setup.forestDone')}</p>;
  if (job.jobKind === 'prepareDomain') return <p>{t('setup.domainDone')}</p>;
  if (job.jobKind === 'removeExchange')
    return (
      <div className="k-stack">
        <p>{t('setup.removedDone', { node })}</p>
        <p>{t('setup.removedNext')}</p>
      </div>
    );
  return (
    <div className="k-stack">
      <p>{t('setup.completionText', { node })}</p>
      <p>{t(`setup.${getCompletionMessageKey(world)}`)}</p>
    </div>
  );
}
