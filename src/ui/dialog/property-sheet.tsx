import type { ReactNode } from 'react';
import { Button } from '../fields/button.tsx';
import { type PropertyTab, TabPages } from '../layout/tab-pages.tsx';
import { useTranslator } from '../use-text.ts';
import { Dialog } from './dialog.tsx';

export interface PropertySheetProps {
  readonly title: string;
  readonly icon?: ReactNode;
  readonly tabs: readonly PropertyTab[];
  /** The ID of the tab that is selected when the sheet opens. The default is the first tab. */
  readonly initialTab?: string | undefined;
  readonly onOk: () => void;
  readonly onCancel: () => void;
  /** If omitted, the Apply button is hidden. */
  readonly onApply?: (() => void) | undefined;
  readonly canApply?: boolean;
  /** Whether OK and Apply are enabled. By default, they are enabled unless there is a `blockedReason`. */
  readonly canOk?: boolean;
  /** Why OK and Apply are disabled. */
  readonly blockedReason?: string | undefined;
  /** Width in rem. */
  readonly width?: number | undefined;
}

/** A tabbed dialog with OK, Cancel and Apply buttons. The caller manages all field values. */
export function PropertySheet(props: PropertySheetProps): ReactNode {
  const t = useTranslator();
  const canOk = props.canOk ?? !props.blockedReason;
  return (
    <Dialog
      title={props.title}
      icon={props.icon}
      width={props.width ?? 27}
      className="c-property-sheet"
      onClose={props.onCancel}
      onSubmit={() => canOk && props.onOk()}
      buttons={
        <>
          <Button type="submit" isDefault isDisabled={!canOk} reason={props.blockedReason}>
            {t('ui:button.ok')}
          </Button>
          <Button onPress={props.onCancel}>{t('ui:button.cancel')}</Button>
          {props.onApply ? (
            <Button
              onPress={props.onApply}
              keepsFocus
              isDisabled={props.canApply === false || !canOk}
              reason={props.blockedReason}
            >
              {t('ui:button.apply')}
            </Button>
          ) : null}
        </>
      }
    >
      <TabPages label={props.title} tabs={props.tabs} areStacked initialTab={props.initialTab} />
    </Dialog>
  );
}
