import { dequal } from 'dequal/lite';
import { memo, useId, useMemo, useRef, useState } from 'react';
import { useTranslation } from 'react-i18next';
import { isSameSelection, type Selection } from '#cluster-view';
import { describeReason } from '#content';
import type { CommandResult, World } from '#domain';
import { countAllAffectedUsers } from '#domain/selectors';
import { translate } from '#i18n';
import type { Session } from '#session';
import { type ActiveFault, listActiveFaults } from '#session';
import type { Game } from '../game/game.ts';
import { getSelectionStore } from '../game/selection.ts';
import { usePaceStatus, useThrottledWorld } from '../game/use-frame.ts';
import { useStore } from '../platform/store/external-store.ts';
import { showNotice } from '../play/messages/notices.ts';
import { CodeText } from '../shell/code-text.tsx';
import { ActionButton } from '../shell/controls/button.tsx';
import { SelectField } from '../shell/controls/field.tsx';
import { Form } from '../shell/controls/form.tsx';
import { formatPartTitle } from '../shell/part-title.ts';
import { describeEffect, formatFault, formatOffer } from './fault-labels.ts';
import { useFaultPart } from './fault-part.tsx';
import { useFaultScope } from './fault-scope.tsx';
import { injectFaults, submitFaultRepair } from './faults/fault-commands.ts';
import { type FaultOffer, listFaultOffers } from './faults/fault-offers.ts';
import { listSelectableTargets, type SelectableTarget } from './faults/fault-targets.ts';
import { findManualRepair, getRepairResult, listRemainingSteps } from './faults/repair-results.ts';

/** Injects faults on the selected object, and lists the active faults for repair. */
export function FaultPanel({ game }: { readonly game: Game }) {
  const { t } = useTranslation('sandbox');
  const world = useLastChangedWorld(game.session);
  const isPaused = usePaceStatus(game.pacer).reason === 'paused';
  const active = useMemo(() => listActiveFaults(world), [world]);
  // biome-ignore lint/correctness/useExhaustiveDependencies: `t` changes with the language of the steps
  const steps = useMemo(() => listRemainingSteps(world), [world, t]);
  const affected = countAllAffectedUsers(world);
  const heading = useRef<HTMLHeadingElement>(null);
  const repair = (fault: ActiveFault) => {
    // The button is about to disappear, so keep the keyboard focus in the panel.
    heading.current?.focus();
    const result = submitFaultRepair(game.session, fault);
    const done = `faults.${getRepairResult(game.session.frame().world, fault)}` as const;
    report(result, t(done, { fault: formatFault(world, fault) }));
  };
  return (
    <section className="side-part" aria-labelledby="sandbox-faults">
      <h2 className="app-eyebrow" id="sandbox-faults">
        {t('faults.title')}
      </h2>
      <InjectForm session={game.session} world={world} isPaused={isPaused} />
      <h3 className="app-eyebrow" id="sandbox-active" ref={heading} tabIndex={-1}>
        {t('faults.active')}
      </h3>
      {active.length === 0 ? (
        <p className="side-quiet">
          {affected > 0
            ? t('faults.usersAffected', { count: affected })
            : t(steps.length > 0 ? 'faults.stepsRemain' : 'faults.noneActive')}
        </p>
      ) : (
        <ul className="sandbox-list" aria-labelledby="sandbox-active">
          {active
            .map((fault) => ({ fault, manualRepair: findManualRepair(world, fault) }))
            .map(({ fault, manualRepair }) => (
              <li key={formatFault(world, fault)}>
                <span>
                  <span className="sandbox-fault-mark" aria-hidden="true">
                    ▲{' '}
                  </span>
                  {formatFault(world, fault)}
                </span>
                {manualRepair !== undefined ? (
                  <p className="side-quiet">{t(`faults.${manualRepair}`)}</p>
                ) : (
                  <ActionButton
                    size="small"
                    aria-label={`${t('faults.repair')}: ${formatFault(world, fault)}`}
                    onPress={() => repair(fault)}
                  >
                    {t('faults.repair')}
                  </ActionButton>
                )}
              </li>
            ))}
        </ul>
      )}
      {steps.length > 0 && (
        <>
          <h3 className="app-eyebrow" id="sandbox-remaining">
            {t('faults.remaining')}
          </h3>
          <ul className="sandbox-list" aria-labelledby="sandbox-remaining">
            {steps.map((step) => (
              <li key={step}>
                <span>
                  <CodeText text={step} />
                </span>
              </li>
            ))}
          </ul>
        </>
      )}
    </section>
  );
}

/** Returns the current world, ignoring frames in which only the clock has advanced. */
function useLastChangedWorld(session: Session): World {
  const world = useThrottledWorld(session);
  const { entities, charts, surroundings, cluster, nlb, directory, ledger } = world;
  // biome-ignore lint/correctness/useExhaustiveDependencies: these are the parts that faults depend on
  return useMemo(() => world, [entities, charts, surroundings, cluster, nlb, directory, ledger]);
}

function report(result: CommandResult, successText: string): void {
  if (result.ok) showNotice('done', successText);
  else showNotice('refused', translate('room:play.refused', { reason: describeReason(result, translate) }));
}

const listLabeledOffers = (world: World, target: SelectableTarget | undefined) =>
  listFaultOffers(world, target?.selection ?? null).map((offer) => ({
    offer,
    label: formatOffer(world, offer, target?.name ?? ''),
  }));

/** The fault that the user chose. Its label is not stored, because the language can change. */
interface Choice {
  readonly target: SelectableTarget | undefined;
  readonly offer: FaultOffer | undefined;
}

/** Memoized because the panel renders every second, and the form can have hundreds of options. */
const InjectForm = memo(function InjectForm(props: {
  readonly session: Session;
  readonly world: World;
  readonly isPaused: boolean;
}) {
  const { t } = useTranslation('sandbox');
  const { session, world } = props;
  const effectId = useId();
  const store = getSelectionStore(session);
  const selection = useStore(store);
  // Parts are too many to list, so only the selected one is a target.
  const part = selection?.kind === 'part' ? selection : null;
  // biome-ignore lint/correctness/useExhaustiveDependencies: `t` changes with the language of the part's name
  const targets = useMemo(
    () => [
      ...listSelectableTargets(world),
      ...(part === null ? [] : [{ selection: part, name: formatPartTitle(part.id) }]),
    ],
    [world, part, t],
  );
  const selected = targets.find((target) => isSameSelection(target.selection, selection));
  // biome-ignore lint/correctness/useExhaustiveDependencies: `t` changes with the language of the labels
  const offers = useMemo(() => listLabeledOffers(world, selected), [world, selected, t]);
  const [choice, setChoice] = useState<Choice | null>(null);
  const choose = (label: string) =>
    setChoice({ target: selected, offer: offers.find((one) => one.label === label)?.offer });
  const chosenLabel = choice?.offer && formatOffer(world, choice.offer, choice.target?.name ?? '');
  // An injected fault leaves the list. Do not substitute the next one, which a double-click would inject.
  const hasChosen = choice !== null && keyOf(choice.target) === keyOf(selected);
  // Nothing is preselected until a target is, because the template's suggestion can name any target.
  const fallback = hasChosen || selected === undefined ? undefined : offers[0];
  const chosen = offers.find(({ label }) => label === chosenLabel) ?? fallback;
  const { offer: scoped, scopeField } = useFaultScope(world, chosen?.offer);
  const { offer, partField } = useFaultPart(world, selected?.selection ?? null, scoped);
  const inject = () => {
    if (chosen === undefined || offer === undefined) return;
    choose(chosen.label);
    const done = t('faults.injected', { fault: formatOffer(world, offer, '') });
    report(injectFaults(session, offer), props.isPaused ? `${done} ${t('faults.paused')}` : done);
  };
  return (
    <Form className="sandbox-form" data-acts-on-selection="" onSubmit={inject}>
      <div className="sandbox-fields">
        <TargetSelect targets={targets} selected={selected} onSelect={store.set} />
        <SelectField
          label={t('faults.fault')}
          aria-describedby={effectId}
          disabled={offers.length === 0}
          value={chosen?.label ?? ''}
          options={[
            ...(chosen === undefined ? [{ id: '', label: t('faults.choose') }] : []),
            ...offers.map(({ label }) => ({ id: label, label })),
          ]}
          onChange={choose}
        />
        {scopeField}
        {partField}
      </div>
      <p className="side-quiet" id={effectId}>
        {offers.length === 0 && t('faults.noneOffered')}
        {chosen !== undefined && describeEffect(chosen.offer)}
      </p>
      <ActionButton type="submit" kind="primary" isDisabled={offer === undefined}>
        {t('faults.inject')}
      </ActionButton>
    </Form>
  );
});

const keyOf = (target: SelectableTarget | undefined): string =>
  target === undefined ? '' : `${target.selection.kind}/${target.selection.id}`;

/**
 * A drop-down list that shows and changes the selection that the rack and the cluster view share. It compares its
 * props by value, because the targets are listed again whenever the state of one of them changes.
 */
const TargetSelect = memo(function TargetSelect(props: {
  readonly targets: readonly SelectableTarget[];
  readonly selected: SelectableTarget | undefined;
  readonly onSelect: (selection: Selection | null) => void;
}) {
  const { t } = useTranslation('sandbox');
  const { targets } = props;
  const options = targets.map((target) => {
    const { kind } = target.selection;
    const kindName = t(`target.${kind}`);
    const group = kind === 'quorum' || kind === 'nlb' ? undefined : kindName;
    return { id: keyOf(target), label: target.name || kindName, group };
  });
  return (
    <SelectField
      label={t('faults.target')}
      value={keyOf(props.selected)}
      options={[{ id: '', label: t('target.environment') }, ...options]}
      onChange={(key) => props.onSelect(targets.find((one) => keyOf(one) === key)?.selection ?? null)}
    />
  );
}, dequal);
