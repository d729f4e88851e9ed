// The only module that uses chart.js, which is therefore downloaded with the reports and not before.
import {
  BarController,
  BarElement,
  CategoryScale,
  Chart,
  Legend,
  LinearScale,
  LineController,
  LineElement,
  PointElement,
  Tooltip,
} from "chart.js";
import { useEffect, useRef } from "preact/hooks";
import { t } from "@/lib/i18n";

Chart.register(
  BarController,
  BarElement,
  CategoryScale,
  Legend,
  LinearScale,
  LineController,
  LineElement,
  PointElement,
  Tooltip,
);

const colours = ["#8a3324", "#174f8a", "#17643a", "#b9801a"];

export interface ChartData {
  title: string;
  type: "bar" | "line";
  labels: string[];
  series: { label: string; data: (number | null)[] }[];
  format: (value: number) => string;
  /** The axis reaches at least this value. */
  top?: number;
}

export function ReportChart({ chart: { title, type, labels, series, format, top } }: { chart: ChartData }) {
  const canvas = useRef<HTMLCanvasElement>(null);
  useEffect(() => {
    if (!canvas.current) return;
    const stacked = type === "bar";
    const datasets = series.map((one, index) => {
      const colour = colours[index % colours.length];
      return {
        ...one,
        backgroundColor: colour,
        borderColor: colour,
        maxBarThickness: 48,
        pointRadius: labels.length > 62 ? 0 : 2,
      };
    });
    const chart = new Chart(canvas.current, {
      type,
      data: { labels, datasets },
      options: {
        animation: false,
        maintainAspectRatio: false,
        interaction: { mode: "index", intersect: false },
        scales: {
          x: { stacked, grid: { display: false }, ticks: { maxRotation: 0, autoSkipPadding: 16 } },
          y: {
            stacked,
            beginAtZero: true,
            suggestedMax: top,
            ticks: { precision: 0, maxTicksLimit: 6, callback: value => format(Number(value)) },
          },
        },
        plugins: {
          legend: { display: series.length > 1, position: "bottom", labels: { boxWidth: 12 } },
          tooltip: { callbacks: { label: item => `${item.dataset.label}: ${format(Number(item.raw))}` } },
        },
      },
    });
    return () => chart.destroy();
  }, [JSON.stringify([type, labels, series])]);
  return (
    <section class="card stack">
      <h2>{title}</h2>
      <div class="report-chart">
        <canvas ref={canvas} role="img" aria-label={t("Chart: {title}", { title })} />
      </div>
    </section>
  );
}
