import { use, useCallback, useEffect, useState } from 'react';
import { useTranslation } from 'react-i18next';
import type { Pacer } from '#session';
import { useSettings } from '../../../platform/services.ts';
import { announce } from '../../../shell/announcements.ts';
import { ActionButton } from '../../../shell/controls/button.tsx';
import { Message } from '../../messages/message.tsx';
import { introducedPanels } from './needed-panels.ts';
import { type VisiblePanels, VisiblePanelsContext } from './visible-panels.ts';
import './gradual.css';

const PANEL_SELECTORS: Readonly<Record<(typeof introducedPanels)[number], string>> = {
  objectives: '.goal, .objectives',
  speed: '.top-pace',
  clusterView: '.cluster-hotspots > *',
  outage: '.side-pager',
};

const listShown = (panels: VisiblePanels) => introducedPanels.filter((panel) => panels[panel]);

/** Moves the focus out of a button that is about to be removed. */
const focusRoom = () => document.querySelector<HTMLElement>('main')?.focus();

/** Says what the newest panels are for, until the next panel appears, or the trainee dismisses it or skips ahead. */
export function PanelIntroduction({
  pacer,
  isHidden,
}: {
  readonly pacer: Pacer;
  readonly isHidden: boolean;
}) {
  const { t } = useTranslation('room');
  const panels = use(VisiblePanelsContext);
  const [last, setLast] = useState({ panels, added: listShown(panels).slice(-1) });
  if (last.panels !== panels) setLast({ panels, added: listShown(panels).filter((id) => !last.panels[id]) });
  const text = last.added.map((panel) => t(`gradual.purpose.${panel}`)).join(' ');
  useEffect(() => {
    if (text !== '') announce(text);
  }, [text]);
  const dismiss = useCallback(() => setLast((shown) => ({ ...shown, added: [] })), []);
  useEffect(() => pacer.subscribe((pace) => pace === 'nextEvent' && dismiss()), [pacer, dismiss]);
  if (text === '' || isHidden) return null;
  return (
    <Message
      className="panel-introduction"
      kind="introduction"
      label={t('gradual.newPanel')}
      subject={{ target: last.added.map((panel) => PANEL_SELECTORS[panel]).join() }}
      onDismiss={dismiss}
    >
      <p data-panels={last.added.join(' ')}>{text}</p>
      <ActionButton
        size="small"
        kind="primary"
        onPress={() => {
          dismiss();
          focusRoom();
        }}
      >
        {t('play.understood')}
      </ActionButton>
    </Message>
  );
}

/** Lets an experienced user skip the introductions. The game menu can turn them back on. */
export function ShowAllPanelsButton() {
  const { t } = useTranslation('room');
  const [, change] = useSettings();
  const showAll = () => {
    change({ showsAllPanels: true });
    focusRoom();
  };
  return (
    <ActionButton size="small" kind="quiet" onPress={showAll}>
      {t('gradual.showAll')}
    </ActionButton>
  );
}
