import { use, useCallback, useEffect, useState } from 'react';
import { useTranslation } from 'react-i18next';
import type { Pacer } from '#session';
import { announce } from '../../../shell/announcements.ts';
import { ActionButton } from '../../../shell/controls/button.tsx';
import { Message } from '../../messages/message.tsx';
import { type IntroducedPanel, introducedPanels } from './needed-panels.ts';
import { type VisiblePanels, VisiblePanelsContext } from './visible-panels.ts';
import './gradual.css';

const PANEL_SELECTORS: Readonly<Record<Exclude<IntroducedPanel, 'speed'>, string>> = {
  objectives: '.goal, .objectives',
  outage: '.side-pager',
};

/** The time to read an introduction. */
const DISPLAY_MS = 6000;

/** The clock runs automatically, so its controls need no introduction. */
const listShown = (panels: VisiblePanels) =>
  introducedPanels.filter((panel) => panel !== 'speed').filter((panel) => panels[panel]);

/** Moves the focus out of a button that is about to be removed. */
const focusRoom = () => document.querySelector<HTMLElement>('main')?.focus();

/** Briefly says what the newest panels are for. The next panel or a skip ends it early. */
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
      durationMs={DISPLAY_MS}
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
