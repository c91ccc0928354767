import { levelIndex } from 'virtual:levels';
import { useRef, useState } from 'react';
import { useTranslation } from 'react-i18next';
import type { ClassSnapshot } from '#api';
import {
  getCanceledCommandNumbers,
  getLevelStorageKey,
  type InstructorCommand,
  type InstructorCommandBody,
} from '#classroom';
import { findFaultSpec } from '#domain/selectors';
import { t as anyText } from '#i18n';
import { ApiErrorNotice } from '../../../platform/api/api-error-notice.tsx';
import type { ApiError } from '../../../platform/api/api-request.ts';
import type { ApiQuery } from '../../../platform/api/use-api-query.ts';
import { navigate } from '../../../platform/routes/use-route.ts';
import { useServices } from '../../../platform/services.ts';
import { ActionButton } from '../../../shell/controls/button.tsx';
import { ConfirmDialog, DialogCloseActions, ModalDialog } from '../../../shell/controls/dialog.tsx';
import { FileButton } from '../../../shell/controls/file-button.tsx';
import { downloadText } from '../../../shell/download.ts';
import { useInstructorApi } from '../data/instructor-api.ts';
import { fetchClassLevel } from '../data/seat-runs.ts';
import { describeInstructorCommand, formatCommandTime } from './command-labels.ts';
import { commandsToLessonSteps, formatLessonFile } from './lesson-file.ts';
import { LessonDiagnosticsNotice } from './lesson-problems.tsx';
import type { LessonParseResult } from './read-lesson.ts';

type SendCommands = (bodies: readonly Omit<InstructorCommandBody, 'id'>[]) => Promise<ApiError | null>;

/** Sends commands and lessons to the class, and tracks the outcome of the latest request. */
function usePlanActions(now: ClassSnapshot, onGive: SendCommands) {
  const { t } = useTranslation('class');
  const api = useInstructorApi();
  const [outcome, setOutcome] = useState<{ problem?: ApiError; done?: string; rejected?: LessonParseResult }>(
    {},
  );
  const give = async (bodies: LessonParseResult['orders'], done: string) => {
    setOutcome({});
    const error = await onGive(bodies);
    setOutcome(error === null ? { done } : { problem: error });
  };
  const load = ({ orders }: LessonParseResult) => give(orders, t('plan.loaded', { count: orders.length }));
  const take = async (file: File) => {
    setOutcome({});
    const level = await fetchClassLevel(api, getLevelStorageKey(now.class.settings));
    if (!level.ok) return setOutcome({ problem: level.error });
    const { readLesson } = await import('./read-lesson.ts');
    const lesson = await readLesson(file, level.value);
    if (lesson.errors.length + lesson.warnings.length > 0) setOutcome({ rejected: lesson });
    else await load(lesson);
  };
  return { ...outcome, give, load, take };
}

/**
 * Lists a class's instructor commands and their delivery status, and lets the instructor save or load a
 * lesson.
 */
export function LessonPlanDialog(props: {
  readonly snapshot: ClassSnapshot;
  readonly commands: ApiQuery<readonly InstructorCommand[]>;
  readonly onSend: SendCommands;
  readonly onClose: () => void;
}) {
  const { t } = useTranslation('class');
  const { snapshot, commands } = props;
  const orders = commands.data ?? [];
  const chooser = useRef<HTMLButtonElement>(null);
  const { problem, done, rejected, give, load, take } = usePlanActions(snapshot, props.onSend);
  return (
    <ModalDialog title={t('plan.title')} onClose={props.onClose} size="wide">
      {commands.data === undefined && commands.problem === null && <p>{anyText('app:shell.loading')}</p>}
      {commands.data?.length === 0 && <p>{t('plan.none')}</p>}
      {orders.length > 0 && (
        <CommandTable
          snapshot={snapshot}
          commands={orders}
          onWithdraw={(order) =>
            give(
              [{ to: order.to, at: null, withdraw: order.n }],
              `${describeInstructorCommand(order, t)}, ${formatCommandTime(order, t)}: ${t('plan.withdrawn')}`,
            )
          }
        />
      )}
      {rejected !== undefined && (
        <LessonDiagnosticsNotice
          lesson={rejected}
          onLoad={() => {
            chooser.current?.focus();
            void load(rejected);
          }}
        />
      )}
      <ApiErrorNotice problem={problem ?? commands.problem} />
      <p role="status">{done}</p>
      <DialogCloseActions kind="primary" onClose={props.onClose}>
        <FileButton ref={chooser} accept={['.yaml', '.yml']} onSelect={([file]) => void take(file)}>
          {t('plan.load')}
        </FileButton>
        {orders.length > 0 && <SaveButtons snapshot={snapshot} commands={orders} />}
      </DialogCloseActions>
    </ModalDialog>
  );
}

/** Buttons that save the lesson as a file or as a custom level. */
function SaveButtons({
  snapshot,
  commands,
}: {
  readonly snapshot: ClassSnapshot;
  readonly commands: readonly InstructorCommand[];
}) {
  const { t } = useTranslation('class');
  const services = useServices();
  const { settings } = snapshot.class;
  const steps = commandsToLessonSteps(commands, snapshot.class);
  const hasLocalLevel =
    levelIndex.some(({ id }) => id === settings.levelId) || settings.levelId in services.ownLevels.get();
  const makeLevel = async () => {
    const { createLevelFromLesson } = await import('./level-from-lesson.ts');
    navigate({ screen: 'editor', levelId: await createLevelFromLesson(services, settings.levelId, steps) });
  };
  return (
    <>
      {hasLocalLevel && steps.some((step) => 'fault' in step) && (
        <ActionButton onPress={() => void makeLevel()}>{t('plan.level')}</ActionButton>
      )}
      <ActionButton
        onPress={() => downloadText(`${settings.title}.yaml`, formatLessonFile(commands, snapshot.class))}
      >
        {t('plan.save')}
      </ActionButton>
    </>
  );
}

/** Selects the text that says what a withdrawal does to the runs in which the command has already taken effect. */
function getWithdrawalKey({ do: command }: InstructorCommand) {
  if (command?.type !== 'injectFault') return 'plan.withdrawBody';
  return findFaultSpec(command.fault)?.heal === undefined ? 'plan.withdrawManual' : 'plan.withdrawRepairs';
}

function CommandTable(props: {
  readonly snapshot: ClassSnapshot;
  readonly commands: readonly InstructorCommand[];
  readonly onWithdraw: (order: InstructorCommand) => Promise<void>;
}) {
  const { t } = useTranslation('class');
  const { snapshot, commands } = props;
  const [canceling, setCanceling] = useState<InstructorCommand | null>(null);
  const withdrawn = getCanceledCommandNumbers(commands);
  return (
    <div className="desk-scroll">
      <table className="desk-table">
        <thead>
          <tr>
            <th scope="col">{t('plan.when')}</th>
            <th scope="col">{t('plan.what')}</th>
            <th scope="col">{t('plan.to')}</th>
            <th scope="col">{t('plan.received')}</th>
          </tr>
        </thead>
        <tbody>
          {commands.map((order) =>
            order.withdraw === undefined ? (
              <CommandRow
                key={order.n}
                command={order}
                snapshot={snapshot}
                isWithdrawn={withdrawn.has(order.n)}
                onWithdraw={() => setCanceling(order)}
              />
            ) : null,
          )}
        </tbody>
      </table>
      {canceling !== null && (
        <ConfirmDialog
          title={t('plan.withdrawTitle', {
            what: `${describeInstructorCommand(canceling, t)}, ${formatCommandTime(canceling, t)}`,
          })}
          body={t(getWithdrawalKey(canceling))}
          confirm={t('plan.withdraw')}
          onConfirm={() => {
            setCanceling(null);
            void props.onWithdraw(canceling);
          }}
          onCancel={() => setCanceling(null)}
        />
      )}
    </div>
  );
}

function CommandRow(props: {
  readonly command: InstructorCommand;
  readonly snapshot: ClassSnapshot;
  readonly isWithdrawn: boolean;
  readonly onWithdraw: () => void;
}) {
  const { t } = useTranslation('class');
  const { command, snapshot, isWithdrawn } = props;
  const { desks } = snapshot;
  const recipients = desks.filter(({ id }) => command.to === 'all' || command.to.includes(id));
  const canBeWithdrawn = command.at !== null || command.do?.type === 'injectFault';
  const nameOf = (seat: string) => desks.find(({ id }) => id === seat)?.name ?? '–';
  return (
    <tr>
      <td>{formatCommandTime(command, t)}</td>
      <th scope="row">{describeInstructorCommand(command, t)}</th>
      <td>{command.to === 'all' ? t('plan.all') : command.to.map(nameOf).join(', ')}</td>
      <td>
        {isWithdrawn
          ? t('plan.withdrawn')
          : t('plan.arrived', {
              count: recipients.filter(({ have }) => have >= command.n).length,
              all: recipients.length,
            })}{' '}
        {canBeWithdrawn && !isWithdrawn && (command.to === 'all' || recipients.length > 0) && (
          <ActionButton size="small" onPress={props.onWithdraw}>
            {t('plan.withdraw')}
            <span className="u-hidden">
              {' '}
              {describeInstructorCommand(command, t)}, {formatCommandTime(command, t)}
            </span>
          </ActionButton>
        )}
      </td>
    </tr>
  );
}
