import { hrefOf } from '../../../platform/routes/route.ts';
import { useRoute } from '../../../platform/routes/use-route.ts';

/** A page below the exam session dashboard. It is selected by the query string of the dashboard's URL. */
export type ExamSubpage = 'analysis' | 'certificates' | { readonly paper: string };

/** Returns the URL of a subpage, or of the dashboard itself. */
export function hrefOfExamPage(classId: string, page?: ExamSubpage): string {
  const dashboard = hrefOf({ screen: 'trainer', classId, view: 'exam' });
  if (page === undefined) return dashboard;
  return `${dashboard}?${typeof page === 'string' ? page : `paper=${page.paper}`}`;
}

export function useExamSubpage(): ExamSubpage | null {
  // Rerenders whenever the URL fragment changes.
  useRoute();
  const query = new URLSearchParams(location.hash.split('?')[1]);
  const paper = query.get('paper') ?? '';
  if (/^[\w-]+$/.test(paper)) return { paper };
  return (['analysis', 'certificates'] as const).find((page) => query.has(page)) ?? null;
}
