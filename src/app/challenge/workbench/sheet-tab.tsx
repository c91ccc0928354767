import { useTranslation } from 'react-i18next';
import { describeCommand } from '#content';
import { type DesignSheet, designLimits, parseCommand, type VirtualServerPlan } from '#domain';
import { formatNumber, translate } from '#i18n';
import { getDefaultServiceName } from '#levels';
import { checkBays, getRaidLevel, listDesignParts, storagePrices } from '#session';
import { submitWithFeedback } from '../../play/rack-room/hardware-commands.ts';
import { ActionButton } from '../../shell/controls/button.tsx';
import { Card } from '../../shell/controls/card.tsx';
import { CheckboxField, FieldGroup } from '../../shell/controls/choice.tsx';
import { SelectField } from '../../shell/controls/field.tsx';
import { formatDollars } from '../../shell/design-scores-text.ts';
import { GlossaryText } from '../../shell/glossary/glossary-text.tsx';
import { ChallengeRequirements, MedalLimitTable } from '../results/challenge-brief.tsx';
import { ProblemList } from '../results/problem-list.tsx';
import { listChangedValues } from './console-change-text.ts';
import { keepFocusInSection } from './keep-focus-in-section.ts';
import { listDevicesByRole } from './purchases.ts';
import { addVirtualServer, promoteStandby, toggleStandby, withActiveNode } from './virtual-server-plans.ts';
import type { Workbench } from './workbench.ts';

interface SectionProps {
  readonly sheet: DesignSheet;
  readonly onChange: (fields: Partial<DesignSheet>) => void;
}

interface StorageProps extends SectionProps {
  readonly arrays: readonly string[];
}

const THRESHOLDS = [0, 1, 2, 3, 5, 10];
const toOptions = <Id extends string | number>(ids: readonly Id[]) =>
  ids.map((id) => ({ id, label: String(id) }));

const Note = ({ text }: { readonly text: string }) => (
  <p className="challenge-note">
    <GlossaryText text={text} />
  </p>
);

/** The choices in a design that are not hardware. */
export function SheetTab({ bench }: { readonly bench: Workbench }) {
  const { t } = useTranslation('challenge');
  const { session, design } = bench;
  const { nodes: unsorted, arrays } = listDesignParts(session.level.setup, design);
  const nodes = listDevicesByRole(bench.world).flatMap(({ name }) => (unsorted.includes(name) ? name : []));
  const section: SectionProps = {
    sheet: design.sheet,
    onChange: (sheet) => submitWithFeedback(session, { type: 'setDesignSheet', sheet }),
  };
  return (
    <div className="challenge-page challenge-sheet">
      <div className="challenge-section">
        <VirtualServers {...section} nodes={nodes} users={session.level.setup.mailUsers} />
        <Storage {...section} arrays={arrays} />
        <FailoverPolicy {...section} />
        <ConsoleChanges {...section} />
      </div>
      <section className="challenge-section">
        <h2>{t('sheet.requirements')}</h2>
        <ChallengeRequirements level={session.level} />
        <MedalLimitTable level={session.level} />
      </section>
    </div>
  );
}

function VirtualServers(props: SectionProps & { readonly nodes: readonly string[]; readonly users: number }) {
  const { t } = useTranslation('challenge');
  const { nodes } = props;
  const plans = props.sheet.virtualServers;
  const set = (virtualServers: DesignSheet['virtualServers']) => props.onChange({ virtualServers });
  const limit = designLimits.virtualServers;
  const extended = plans.length < limit ? addVirtualServer(plans, nodes) : null;
  const users = formatNumber(Math.ceil(props.users / Math.max(1, plans.length)));
  return (
    <section className="challenge-section" tabIndex={-1}>
      <div className="challenge-heading">
        <h2>{t('sheet.virtualServers')}</h2>
        <ActionButton
          size="small"
          isDisabled={extended === null}
          onPress={() => extended !== null && set(extended)}
        >
          {t('sheet.add')}
        </ActionButton>
      </div>
      <p className="challenge-note">
        {t('sheet.virtualServersLead')}{' '}
        {extended === null && (plans.length < limit ? t('sheet.needsNode') : t('sheet.atLimit', { limit }))}
      </p>
      {plans.map((plan, index) => {
        const name = getDefaultServiceName(index);
        const remove = () => {
          keepFocusInSection();
          set(plans.toSpliced(index, 1));
        };
        return (
          <Card key={name} className="challenge-device">
            <div className="challenge-heading">
              <h3>{name}</h3>
              <span className="challenge-note">{t('sheet.users', { users })}</span>
              <ActionButton
                size="small"
                kind="quiet"
                aria-label={t('removeNamed', { name })}
                onPress={remove}
              >
                {t('remove')}
              </ActionButton>
            </div>
            <Owners name={name} plan={plan} nodes={nodes} onChange={(next) => set(plans.with(index, next))} />
          </Card>
        );
      })}
    </section>
  );
}

function Owners(props: {
  readonly name: string;
  readonly plan: VirtualServerPlan;
  readonly nodes: readonly string[];
  readonly onChange: (plan: VirtualServerPlan) => void;
}) {
  const { t } = useTranslation('challenge');
  const { name, plan, nodes, onChange } = props;
  const candidates = [...new Set([...plan.standbyNodes, ...nodes])].filter(
    (node) => node !== plan.activeNode,
  );
  return (
    <>
      <SelectField
        className="challenge-field"
        label={
          <>
            <span className="u-hidden">{name} </span>
            {t('sheet.activeNode')}
          </>
        }
        value={plan.activeNode}
        options={toOptions([...new Set([...nodes, plan.activeNode])])}
        onChange={(node) => onChange(withActiveNode(plan, node))}
      />
      <FieldGroup
        className="challenge-checks"
        isInline
        label={
          <>
            <span className="u-hidden">{name} </span>
            {t(candidates.length === 0 ? 'sheet.noStandby' : 'sheet.standbyNodes')}
          </>
        }
      >
        {candidates.map((node) => {
          const rank = plan.standbyNodes.indexOf(node) + 1;
          return (
            <span key={node} className="challenge-standby">
              <CheckboxField
                size="small"
                checked={rank > 0}
                onChange={() => onChange(toggleStandby(plan, node))}
              >
                {rank > 0 ? `${rank}. ${node}` : node}
              </CheckboxField>
              {rank > 0 && plan.standbyNodes.length > 1 && (
                <ActionButton
                  size="small"
                  kind="quiet"
                  aria-label={t('sheet.promote', { node, name })}
                  isDisabled={rank === 1}
                  onPress={() => onChange(promoteStandby(plan, node))}
                >
                  <span aria-hidden="true">←</span>
                </ActionButton>
              )}
            </span>
          );
        })}
      </FieldGroup>
    </>
  );
}

function Storage({ sheet, onChange, arrays }: StorageProps) {
  const { t } = useTranslation('challenge');
  const problems = checkBays(sheet);
  const hasArrayChoice = arrays.length > 1 || sheet.array !== null || sheet.mirror !== null;
  const prices = {
    drive: formatDollars(storagePrices.drive),
    license: formatDollars(storagePrices.raid6License),
  };
  return (
    <section className="challenge-section">
      <h2>{t('sheet.storage')}</h2>
      <SelectField
        className="challenge-field"
        label={t('sheet.quorum')}
        value={sheet.quorum}
        options={(['disk', 'majorityNodeSet'] as const).map((id) => ({
          id,
          label: t(`sheet.quorumModel.${id}`),
        }))}
        onChange={(quorum) => onChange({ quorum })}
      />
      <Note text={t(`sheet.quorumNote.${sheet.quorum}`)} />
      {hasArrayChoice && <Arrays sheet={sheet} onChange={onChange} arrays={arrays} />}
      <SelectField
        className="challenge-field"
        label={t('sheet.raid')}
        value={getRaidLevel(sheet)}
        options={(['5', '1+0', '6'] as const).map((id) => ({ id, label: `RAID ${id}` }))}
        onChange={(raid) => onChange({ raid })}
      />
      <CheckboxField
        checked={sheet.hasHotSpare === true}
        onChange={(hasHotSpare) => onChange({ hasHotSpare })}
      >
        {t('sheet.hotSpare', prices)}
      </CheckboxField>
      <Note text={t('sheet.raidNote', prices)} />
      {problems.length > 0 && <ProblemList problems={problems} />}
    </section>
  );
}

function Arrays({ sheet, onChange, arrays }: StorageProps) {
  const { t } = useTranslation('challenge');
  return (
    <>
      <SelectField
        className="challenge-field"
        label={t('sheet.array')}
        value={sheet.array ?? ''}
        options={[{ id: '', label: t('sheet.firstArray') }, ...toOptions(arrays)]}
        onChange={(array) => onChange({ array: array || null })}
      />
      <SelectField
        className="challenge-field"
        label={t('sheet.mirror')}
        value={sheet.mirror ?? ''}
        options={[{ id: '', label: t('sheet.noMirror') }, ...toOptions(arrays)]}
        onChange={(mirror) => onChange({ mirror: mirror || null })}
      />
      <p className="challenge-note">{t('sheet.mirrorNote')}</p>
    </>
  );
}

function FailoverPolicy({ sheet, onChange }: SectionProps) {
  const { t } = useTranslation('challenge');
  const thresholds = [...new Set([...THRESHOLDS, sheet.failoverThreshold])].toSorted((a, b) => a - b);
  return (
    <section className="challenge-section">
      <h2>{t('sheet.policy')}</h2>
      <SelectField
        className="challenge-field"
        label={t('sheet.threshold')}
        value={sheet.failoverThreshold}
        options={toOptions(thresholds)}
        onChange={(failoverThreshold) => onChange({ failoverThreshold })}
      />
      <CheckboxField
        size="small"
        checked={sheet.allowsFailback}
        onChange={(allowsFailback) => onChange({ allowsFailback })}
      >
        {t('sheet.failback')}
      </CheckboxField>
      <Note text={t('sheet.policyNote')} />
      {sheet.consoleChanges.some(({ type }) => type === 'setGroupProperties') && (
        <p className="challenge-note">{t('sheet.overridden')}</p>
      )}
    </section>
  );
}

function ConsoleChanges({ sheet: { consoleChanges }, onChange }: SectionProps) {
  const { t } = useTranslation('challenge');
  const remove = (index: number) => {
    keepFocusInSection();
    onChange({ consoleChanges: consoleChanges.toSpliced(index, 1) });
  };
  return (
    <section className="challenge-section" tabIndex={-1}>
      <h2>{t('sheet.consoleChanges')}</h2>
      <p className="challenge-note">
        {t(consoleChanges.length === 0 ? 'sheet.noChanges' : 'sheet.changesLead')}
      </p>
      {consoleChanges.map((change, index) => {
        const parsed = parseCommand(change);
        const name = `${index + 1}. ${parsed.ok ? describeCommand(parsed.value, translate) : change.type}`;
        return (
          <div key={name} className="challenge-change">
            <p className="challenge-heading">
              <span>{name}</span>
              <ActionButton
                size="small"
                kind="quiet"
                aria-label={t('removeNamed', { name })}
                onPress={() => remove(index)}
              >
                {t('remove')}
              </ActionButton>
            </p>
            {parsed.ok && <p className="challenge-note">{listChangedValues(parsed.value).join(' · ')}</p>}
          </div>
        );
      })}
    </section>
  );
}
