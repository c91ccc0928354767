import { useTranslation } from 'react-i18next';
import { getBill } from '#session';
import { formatDollars } from '../../shell/design-scores-text.ts';
import { describeBillLine } from '../results/describe-built-design.ts';
import type { Workbench } from './workbench.ts';

/** The parts, licenses and site links that the design needs. */
export function BillTable({ bench: { session, design, rules, world } }: { readonly bench: Workbench }) {
  const { t } = useTranslation('challenge');
  const { lines, total } = getBill(session.level, design);
  const { licenses, siteLink } = rules.catalog;
  const notes = [
    t('bill.nodeLicenses', {
      windows: formatDollars(licenses.windowsEnterprise),
      exchange: formatDollars(licenses.exchangeEnterprise),
    }),
    world.shelf?.devices.some((part) => part.isFrontEnd) &&
      t('bill.frontEndLicense', { price: formatDollars(licenses.frontEnd) }),
    world.shelf?.devices.some((part) => part.canMirror) &&
      t('bill.mirrorLicense', { price: formatDollars(licenses.mirroring) }),
    world.sites === undefined
      ? t('bill.cablesFree')
      : t('bill.siteLinks', { price: formatDollars(siteLink.price) }),
  ];
  return (
    <>
      <table className="data-table challenge-table">
        <caption>{t('bill.title')}</caption>
        <tbody>
          {lines.map((line) => (
            <tr key={describeBillLine(line)}>
              <th scope="row">
                {line.quantity} × {describeBillLine(line)}
              </th>
              <td>{formatDollars(line.quantity * line.unitPrice)}</td>
            </tr>
          ))}
        </tbody>
        <tfoot>
          <tr>
            <th scope="row">{t('bill.total')}</th>
            <td>{formatDollars(total)}</td>
          </tr>
        </tfoot>
      </table>
      <p className="challenge-note">{notes.filter(Boolean).join(' ')}</p>
    </>
  );
}
