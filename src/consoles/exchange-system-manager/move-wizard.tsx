import { type ReactNode, useState } from 'react';
import { useTranslation } from 'react-i18next';
import type { World } from '#domain';
import { listExchangeVirtualServers } from '#domain/selectors';
import { formatDuration, formatNumber } from '#i18n';
import {
  CheckBox,
  CheckTree,
  NumberField,
  RadioGroup,
  Select,
  TextField,
  Wizard,
  WizardError,
  type WizardPage,
} from '#ui';
import type { ConsoleDialogProps } from '../shared/command-dialogs.tsx';
import type { Draft } from '../shared/draft.ts';
import { useCommandWizard } from '../shared/use-command-wizard.tsx';
import { listDepartments } from './mailbox-list.ts';
import {
  buildMoveMailboxesCommand,
  initialMoveWizardState,
  listMoveTargets,
  type MailboxMoveForm,
  type MailboxMovePageId,
  mailboxMovePageIds,
  mailboxMoveWizardSpec,
} from './move-form.ts';
import type { TreeLocation } from './tree-location.ts';

export interface MoveMailboxWizardProps extends ConsoleDialogProps {
  readonly place: TreeLocation;
  readonly world: World;
  readonly node: string;
}

/** The Move Mailbox task of the Exchange Task Wizard. The move continues after the wizard closes. */
export function MoveMailboxWizard({
  place,
  world,
  node,
  commands,
  onClose,
}: MoveMailboxWizardProps): ReactNode {
  const { t } = useTranslation('consoles-esm');
  const wizard = useCommandWizard(
    mailboxMoveWizardSpec,
    () => initialMoveWizardState(world, node, place),
    () => 'schedule',
    commands,
  );
  const { draft } = wizard;
  const form = draft.fields;
  const result = commands.query(buildMoveMailboxesCommand(form));
  const content: Readonly<Record<MailboxMovePageId, ReactNode>> = {
    welcome: <p>{t('move.welcomeText')}</p>,
    task: <TaskPage {...draft} world={world} />,
    target: <TargetPage {...draft} world={world} />,
    corrupt: <CorruptItemsPage {...draft} />,
    schedule: <SchedulePage {...draft} />,
    completing: <SummaryPage form={form} seconds={result.ok ? (result.simSeconds ?? 0) : 0} />,
  };
  const pages = mailboxMovePageIds.map((id): WizardPage<MailboxMovePageId> => {
    const gate =
      id === 'task' && form.mailboxIds.length === 0
        ? { canNext: false, nextDisabledReason: t('move.noneSelected') }
        : wizard.gate(id);
    return {
      id,
      title: t(`move.${id}`),
      ...(id === 'welcome' || id === 'completing' ? {} : { subtitle: t(`move.${id}Sub`) }),
      kind: id === 'welcome' ? 'welcome' : id === 'completing' ? 'finish' : 'interior',
      content: (
        <div className="k-stack">
          {content[id]}
          <WizardError reason={gate.nextDisabledReason} />
        </div>
      ),
      ...gate,
    };
  });
  return (
    <Wizard
      title={t('move.title')}
      pages={pages}
      pageId={wizard.page}
      onPageChange={wizard.goTo}
      onFinish={() => wizard.submit() && onClose()}
      onCancel={onClose}
    />
  );
}

function TaskPage({ world, fields, change }: Draft<MailboxMoveForm> & { world: World }): ReactNode {
  const { t } = useTranslation('consoles-esm');
  const [departments] = useState(() => listDepartments(world, fields.place));
  const children = departments.map(({ id, mailboxes }) => ({
    id,
    label: `${t(`move.department.${id}`)} (${formatNumber(mailboxes.length)})`,
    children: mailboxes.map((mailbox) => ({ id: mailbox.id, label: mailbox.name, icon: 'mailbox' as const })),
  }));
  return (
    <>
      <RadioGroup
        label={t('move.available')}
        value="move"
        onChange={() => {}}
        options={[{ id: 'move', label: t('move.moveMailbox') }]}
      />
      <div className="k-mailbox-list">
        <CheckTree
          label={t('move.mailboxes')}
          nodes={[{ id: 'store', label: fields.place.store, children }]}
          initiallyExpandedIds={['store']}
          checkedIds={fields.mailboxIds}
          onChange={(mailboxIds) => change({ mailboxIds })}
          mixedText={t('move.partlySelected')}
        />
      </div>
      <p role="status">{`${t('move.selected')}: ${formatNumber(fields.mailboxIds.length)}`}</p>
    </>
  );
}

function TargetPage({ world, fields, change }: Draft<MailboxMoveForm> & { world: World }): ReactNode {
  const { t } = useTranslation('consoles-esm');
  const targets = listMoveTargets(world, fields.toServer, fields.place);
  const choose = (toServer: string, id?: string) => {
    const offered = listMoveTargets(world, toServer, fields.place);
    const target = offered.find((one) => one.id === id) ?? offered[0];
    change({ toServer, toStorageGroup: target?.storageGroup ?? '', toStore: target?.store ?? '' });
  };
  return (
    <>
      <TextField label={t('move.from')} value={`${fields.place.server}, ${fields.place.store}`} isReadOnly />
      <Select
        label={t('move.server')}
        value={fields.toServer}
        onChange={(server) => choose(server)}
        options={listExchangeVirtualServers(world).map(({ name }) => ({ id: name, label: name }))}
      />
      <Select
        label={t('move.store')}
        value={fields.toStore === '' ? null : `${fields.toStorageGroup}|${fields.toStore}`}
        onChange={(id) => choose(fields.toServer, id)}
        options={targets.map(({ id, storageGroup, store }) => ({ id, label: `${storageGroup} / ${store}` }))}
        placeholder={t('move.noStore')}
      />
    </>
  );
}

function CorruptItemsPage({ fields, change, bind }: Draft<MailboxMoveForm>): ReactNode {
  const { t } = useTranslation('consoles-esm');
  return (
    <>
      <RadioGroup
        label={t('move.whenCorrupt')}
        value={fields.skipsCorrupt ? 'skip' : 'report'}
        onChange={(id) => change({ skipsCorrupt: id === 'skip' })}
        options={[
          { id: 'report', label: t('move.report') },
          { id: 'skip', label: t('move.skip') },
        ]}
      />
      <NumberField
        label={t('move.maximum')}
        labelPlacement="side"
        {...bind('skipCorrupt')}
        min={1}
        max={100}
        isDisabled={!fields.skipsCorrupt}
      />
      <p className="k-note">{t('move.corruptNote')}</p>
    </>
  );
}

function SchedulePage({ fields, bind, bindCheckBox }: Draft<MailboxMoveForm>): ReactNode {
  const { t } = useTranslation('consoles-esm');
  return (
    <>
      <CheckBox {...bindCheckBox('isLater')}>{t('move.beginLater')}</CheckBox>
      <TextField
        label={t('move.beginsAt')}
        labelPlacement="side"
        {...bind('beginsAt')}
        isDisabled={!fields.isLater}
      />
      <CheckBox {...bindCheckBox('isLimited')}>{t('move.cancelLater')}</CheckBox>
      <TextField
        label={t('move.endsAt')}
        labelPlacement="side"
        {...bind('endsAt')}
        isDisabled={!fields.isLimited}
      />
      <p className="k-note">{t('move.scheduleNote')}</p>
    </>
  );
}

function SummaryPage({ form, seconds }: { form: MailboxMoveForm; seconds: number }): ReactNode {
  const { t } = useTranslation('consoles-esm');
  return (
    <>
      <p>{t('move.completingText')}</p>
      <ul className="k-summary">
        <li>
          {t('move.summaryCount', {
            count: form.mailboxIds.length,
            shown: formatNumber(form.mailboxIds.length),
          })}
        </li>
        <li>{t('move.summaryFrom', { place: `${form.place.server}, ${form.place.store}` })}</li>
        <li>{t('move.summaryTo', { place: `${form.toServer}, ${form.toStore}` })}</li>
        <li>{form.isLater ? t('move.summaryLater', { time: form.beginsAt }) : t('move.summaryNow')}</li>
        <li>{t('move.summaryTakes', { time: formatDuration(seconds * 1000) })}</li>
      </ul>
    </>
  );
}
