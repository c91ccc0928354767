import type { CSSProperties } from 'react';
import type { MailView } from '#cluster-view';
import { describeMail } from '../../cluster-view/mail-text.ts';

const SLOTS = 4;

/**
 * The status line's item for the users' mail. Flowing mail moves on by one slot each simulated second, so it
 * stands still while the run is paused. A queue fills the slots.
 */
export function MailStatus({ mail, now }: { readonly mail: MailView; readonly now: number }) {
  const { text, fill } = describeMail(mail);
  const style = {
    '--slots': SLOTS,
    '--mail-slot': fill > 0 ? 0 : Math.floor(now / 1000) % SLOTS,
    '--mail-count': Math.max(1, Math.ceil(fill * SLOTS)),
  };
  return (
    <li className="stage-mail" data-state={mail.state}>
      <span aria-hidden="true" style={style as CSSProperties} /> {text}
    </li>
  );
}
