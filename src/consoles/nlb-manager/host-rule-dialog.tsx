import { type ReactNode, useState } from 'react';
import { useTranslation } from 'react-i18next';
import { Button, CheckBox, Dialog, NumberField } from '#ui';
import { getRejectionMessage } from '../shared/reason-text.ts';
import type { CommandRunner } from '../shared/use-commands.tsx';
import { buildHostRuleCommand, type HostRule, type HostRuleSettings } from './host-port-rules.ts';
import { RuleFields } from './rule-fields.tsx';

export interface HostRuleDialogProps {
  /** The rule with any unsaved host settings. */
  readonly row: HostRule;
  /** The rule as currently saved. */
  readonly before: HostRule;
  readonly node: string;
  readonly commands: CommandRunner;
  readonly onOk: (share: HostRuleSettings) => void;
  readonly onClose: () => void;
}

/** The load weight to use when the Equal check box is cleared (B-14). */
const DEFAULT_LOAD_WEIGHT = 50;

/** Edits a port rule for one host. Only the load weight or handling priority is editable (B-13, B-14). */
export function HostRuleDialog(props: HostRuleDialogProps): ReactNode {
  const { t } = useTranslation(['consoles-nlb', 'ui']);
  const { row, before, node, commands, onOk, onClose } = props;
  const [share, setShare] = useState(row.share);
  const command = buildHostRuleCommand(node, before, share);
  const verdict = command === null ? null : commands.query(command);
  const errorText = verdict === null ? '' : getRejectionMessage(verdict);
  return (
    <Dialog
      title={t('rules.dialog')}
      width={26}
      onClose={onClose}
      onSubmit={() => errorText === '' && onOk(share)}
      buttons={
        <>
          <Button type="submit" isDefault isDisabled={errorText !== ''} reason={errorText}>
            {t('ui:button.ok')}
          </Button>
          <Button onPress={onClose}>{t('ui:button.cancel')}</Button>
        </>
      }
    >
      <div className="k-stack">
        <RuleFields rule={row.rule} />
        {row.rule.filtering === 'single' ? (
          <NumberField
            label={t('share.handlingPriority')}
            labelPlacement="side"
            value={share.handlingPriority}
            min={1}
            max={32}
            onChange={(handlingPriority) => setShare({ ...share, handlingPriority })}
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
              onChange={(load) => setShare({ ...share, load })}
            />
            <CheckBox
              isChecked={share.load === null}
              onChange={(isEqual) => setShare({ ...share, load: isEqual ? null : DEFAULT_LOAD_WEIGHT })}
            >
              {t('share.equal')}
            </CheckBox>
          </div>
        )}
        <p className="k-verdict" role="status">
          {errorText}
        </p>
      </div>
    </Dialog>
  );
}
