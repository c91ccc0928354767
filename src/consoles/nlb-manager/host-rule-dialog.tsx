import type { ReactNode } from 'react';
import { useTranslation } from 'react-i18next';
import { CheckBox, FormDialog, NumberField } from '#ui';
import type { ConsoleDialogProps } from '../shared/command-dialogs.tsx';
import { useDraft } from '../shared/draft.ts';
import { getRejectionMessage } from '../shared/reason-text.ts';
import { buildHostRuleCommand, type HostRule, type HostRuleSettings } from './host-port-rules.ts';
import { RuleFields } from './rule-fields.tsx';

export interface HostRuleDialogProps extends ConsoleDialogProps {
  /** The rule with any unsaved host settings. */
  readonly row: HostRule;
  /** The rule as currently saved. */
  readonly before: HostRule;
  readonly node: string;
  readonly onOk: (share: HostRuleSettings) => void;
}

/** The load weight to use when the Equal check box is cleared (B-14). */
const DEFAULT_LOAD_WEIGHT = 50;

/** Edits a port rule for one host. Only the load weight or handling priority is editable (B-13, B-14). */
export function HostRuleDialog(props: HostRuleDialogProps): ReactNode {
  const { t } = useTranslation('consoles-nlb');
  const { row, before, node, commands, onOk, onClose } = props;
  const { fields: share, change, bind } = useDraft(row.share);
  const command = buildHostRuleCommand(node, before, share);
  const errorText = command === null ? '' : getRejectionMessage(commands.query(command));
  return (
    <FormDialog
      title={t('rules.dialog')}
      blockedReason={errorText}
      onOk={() => onOk(share)}
      onCancel={onClose}
    >
      <div className="k-stack">
        <RuleFields rule={row.rule} />
        {row.rule.filtering === 'single' ? (
          <NumberField
            label={t('share.handlingPriority')}
            labelPlacement="side"
            {...bind('handlingPriority')}
            min={1}
            max={32}
            shouldFocus
          />
        ) : (
          <div className="k-row">
            <NumberField
              label={t('share.load')}
              labelPlacement="side"
              value={share.load ?? DEFAULT_LOAD_WEIGHT}
              min={0}
              max={100}
              isDisabled={share.load === null}
              onChange={(load) => change({ load })}
            />
            <CheckBox
              isChecked={share.load === null}
              onChange={(isEqual) => change({ load: isEqual ? null : DEFAULT_LOAD_WEIGHT })}
            >
              {t('share.equal')}
            </CheckBox>
          </div>
        )}
        <p className="k-validation" role="status">
          {errorText}
        </p>
      </div>
    </FormDialog>
  );
}
