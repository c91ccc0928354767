import { levelIndex } from 'virtual:levels';
import { useRef, useState } from 'react';
import { useTranslation } from 'react-i18next';
import { levelKeyOf, type Order, type OrderBody, withdrawnIn } from '#classroom';
import { t as anyText } from '#i18n';
import type { Refused } from '../api/ask-server.ts';
import { errorText } from '../api/error-text.ts';
import { navigate } from '../routes/use-route.ts';
import { useServices } from '../services/services.ts';
import { ConfirmDialog, ModalDialog } from '../shell/confirm-dialog.tsx';
import { downloadText } from '../shell/download.ts';
import { lessonOf, stepsOf } from './lesson-file.ts';
import { LessonProblems } from './lesson-problems.tsx';
import { orderText, whenText } from './order-words.ts';
import type { Lesson } from './read-lesson.ts';
import { classLevel } from './seat-runs.ts';
import { useTrainerLink } from './trainer-link.ts';
import type { ClassNow } from './use-class.ts';

type GiveOrders = (bodies: readonly Omit<OrderBody, 'id'>[]) => Promise<Refused | null>;

/** Sends commands and lessons to the class, and tracks the outcome of the latest request. */
function usePlanActions(now: ClassNow, onGive: GiveOrders) {
  const { t } = useTranslation('class');
  const ask = useTrainerLink();
  const [outcome, setOutcome] = useState<{ problem?: string; done?: string; rejected?: Lesson }>({});
  const give = async (bodies: Lesson['orders'], done: string) => {
    setOutcome({});
    const refused = await onGive(bodies);
    setOutcome(refused === null ? { done } : { problem: errorText(refused, t) });
  };
  const load = ({ orders }: Lesson) => give(orders, t('plan.loaded', { count: orders.length }));
  const take = async (file: File) => {
    setOutcome({});
    const level = await classLevel(ask, levelKeyOf(now.class.settings));
    if (level === null) return setOutcome({ problem: anyText('lesson:noLevel') });
    const { readLesson } = await import('./read-lesson.ts');
    const lesson = await readLesson(file, level);
    if (lesson.errors.length + lesson.warnings.length > 0) setOutcome({ rejected: lesson });
    else await load(lesson);
  };
  return { ...outcome, give, load, take };
}

/**
 * Lists a class's instructor commands and their delivery status, and lets the instructor save or load a
 * lesson.
 */
export function PlanDialog(props: {
  readonly now: ClassNow;
  readonly orders: readonly Order[];
  readonly onGive: GiveOrders;
  readonly onClose: () => void;
}) {
  const { t } = useTranslation('class');
  const { now, orders } = props;
  const file = useRef<HTMLInputElement>(null);
  const chooser = useRef<HTMLButtonElement>(null);
  const { problem, done, rejected, give, load, take } = usePlanActions(now, props.onGive);
  return (
    <ModalDialog title={t('plan.title')} onClose={props.onClose} size="wide">
      {orders.length === 0 ? (
        <p>{t('plan.none')}</p>
      ) : (
        <OrderTable
          now={now}
          orders={orders}
          onWithdraw={(order) =>
            give(
              [{ to: order.to, at: null, withdraw: order.n }],
              `${orderText(order, t)}, ${whenText(order, t)}: ${t('plan.withdrawn')}`,
            )
          }
        />
      )}
      {rejected !== undefined && (
        <LessonProblems
          lesson={rejected}
          onLoad={() => {
            chooser.current?.focus();
            void load(rejected);
          }}
        />
      )}
      {problem !== undefined && (
        <p className="app-notice" data-kind="error" role="alert">
          {problem}
        </p>
      )}
      <p role="status">{done}</p>
      <div className="app-row app-dialog-actions">
        <input
          ref={file}
          type="file"
          accept=".yaml,.yml"
          hidden
          aria-label={t('plan.load')}
          onChange={(event) => {
            const chosen = event.target.files?.[0];
            event.target.value = '';
            if (chosen !== undefined) void take(chosen);
          }}
        />
        <button ref={chooser} type="button" className="app-button" onClick={() => file.current?.click()}>
          {t('plan.load')}
        </button>
        {orders.length > 0 && <Saving now={now} orders={orders} />}
        <button type="button" className="app-button" data-kind="primary" onClick={props.onClose}>
          {anyText('app:shell.close')}
        </button>
      </div>
    </ModalDialog>
  );
}

/** Buttons that save the lesson as a file or as a custom level. */
function Saving({ now, orders }: { readonly now: ClassNow; readonly orders: readonly Order[] }) {
  const { t } = useTranslation('class');
  const services = useServices();
  const { settings, created } = now.class;
  const steps = stepsOf(orders, created);
  const isHere =
    levelIndex.some(({ id }) => id === settings.levelId) || settings.levelId in services.ownLevels.get();
  const makeLevel = async () => {
    const { levelOfLesson } = await import('./level-of-lesson.ts');
    navigate({ screen: 'editor', levelId: await levelOfLesson(services, settings.levelId, steps) });
  };
  return (
    <>
      {isHere && steps.some((step) => 'fault' in step) && (
        <button type="button" className="app-button" onClick={() => void makeLevel()}>
          {t('plan.level')}
        </button>
      )}
      <button
        type="button"
        className="app-button"
        onClick={() => downloadText(`${settings.title}.yaml`, lessonOf(orders, created))}
      >
        {t('plan.save')}
      </button>
    </>
  );
}

function OrderTable(props: {
  readonly now: ClassNow;
  readonly orders: readonly Order[];
  readonly onWithdraw: (order: Order) => Promise<void>;
}) {
  const { t } = useTranslation('class');
  const { now, orders } = props;
  const [leaving, setLeaving] = useState<Order | null>(null);
  const withdrawn = withdrawnIn(orders);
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
          {orders.map((order) =>
            order.withdraw === undefined ? (
              <OrderLine
                key={order.n}
                order={order}
                now={now}
                isWithdrawn={withdrawn.has(order.n)}
                onWithdraw={() => setLeaving(order)}
              />
            ) : null,
          )}
        </tbody>
      </table>
      {leaving !== null && (
        <ConfirmDialog
          title={t('plan.withdrawTitle', { what: `${orderText(leaving, t)}, ${whenText(leaving, t)}` })}
          body={t('plan.withdrawBody')}
          confirm={t('plan.withdraw')}
          onConfirm={() => {
            setLeaving(null);
            void props.onWithdraw(leaving);
          }}
          onCancel={() => setLeaving(null)}
        />
      )}
    </div>
  );
}

function OrderLine(props: {
  readonly order: Order;
  readonly now: ClassNow;
  readonly isWithdrawn: boolean;
  readonly onWithdraw: () => void;
}) {
  const { t } = useTranslation('class');
  const { order, now, isWithdrawn } = props;
  const { desks } = now;
  const wanted = desks.filter(({ id }) => order.to === 'all' || order.to.includes(id));
  const nameOf = (seat: string) => desks.find(({ id }) => id === seat)?.name ?? '–';
  return (
    <tr>
      <td>{whenText(order, t)}</td>
      <th scope="row">{orderText(order, t)}</th>
      <td>{order.to === 'all' ? t('plan.all') : order.to.map(nameOf).join(', ')}</td>
      <td>
        {isWithdrawn
          ? t('plan.withdrawn')
          : t('plan.arrived', {
              count: wanted.filter(({ have }) => have >= order.n).length,
              all: wanted.length,
            })}{' '}
        {order.at !== null && !isWithdrawn && (
          <button type="button" className="app-button" data-size="small" onClick={props.onWithdraw}>
            {t('plan.withdraw')}
            <span className="u-hidden">
              {' '}
              {orderText(order, t)}, {whenText(order, t)}
            </span>
          </button>
        )}
      </td>
    </tr>
  );
}
