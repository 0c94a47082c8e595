// Applies the selected theme before the first paint, so that the other theme does not flash.
// This is a plain script because modules run after the first paint.
try {
  const chosen = localStorage.getItem('millrace.theme');
  if (chosen === 'light' || chosen === 'dark') document.documentElement.dataset.theme = chosen;
} catch {
  // Storage is unavailable (a private window), so the system theme applies.
}
