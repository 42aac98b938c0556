package io.lightraft.sql.function;

/** The distances between two vectors of equal length. */
enum VectorMetric {
    COSINE,
    EUCLIDEAN;

    /**
     * Returns the distance, computed as libSQL does for vectors of that format.
     *
     * @throws IllegalArgumentException if the format has no such distance
     */
    double distance(VectorFormat format, double[] a, double[] b) {
        return switch (format) {
            case FLOAT1BIT -> hammingDistance(a, b);
            case FLOAT64 -> (float) doubleDistance(a, b);
            default -> floatDistance(a, b);
        };
    }

    private double doubleDistance(double[] a, double[] b) {
        return this == COSINE ? cosineDistance(a, b) : euclideanDistance(a, b);
    }

    private float floatDistance(double[] a, double[] b) {
        return this == COSINE ? floatCosineDistance(a, b) : floatEuclideanDistance(a, b);
    }

    /** Counts the numbers whose signs differ. */
    private double hammingDistance(double[] a, double[] b) {
        if (this != COSINE) {
            throw new IllegalArgumentException("vector_distance: l2 distance is not supported for float1bit vectors");
        }
        int different = 0;
        for (int i = 0; i < a.length; i++) {
            different += a[i] == b[i] ? 0 : 1;
        }
        return different;
    }

    private static double cosineDistance(double[] a, double[] b) {
        double product = 0;
        double ofA = 0;
        double ofB = 0;
        for (int i = 0; i < a.length; i++) {
            product += a[i] * b[i];
            ofA += a[i] * a[i];
            ofB += b[i] * b[i];
        }
        return 1 - product / Math.sqrt(ofA * ofB);
    }

    /** Computes the cosine distance in floats, so that the last digits match libSQL's. */
    private static float floatCosineDistance(double[] a, double[] b) {
        float product = 0;
        float ofA = 0;
        float ofB = 0;
        for (int i = 0; i < a.length; i++) {
            float x = (float) a[i];
            float y = (float) b[i];
            product += x * y;
            ofA += x * x;
            ofB += y * y;
        }
        return (float) (1 - product / Math.sqrt(ofA * ofB));
    }

    private static double euclideanDistance(double[] a, double[] b) {
        double squares = 0;
        for (int i = 0; i < a.length; i++) {
            squares += (a[i] - b[i]) * (a[i] - b[i]);
        }
        return Math.sqrt(squares);
    }

    private static float floatEuclideanDistance(double[] a, double[] b) {
        float squares = 0;
        for (int i = 0; i < a.length; i++) {
            float difference = (float) a[i] - (float) b[i];
            squares += difference * difference;
        }
        return (float) Math.sqrt(squares);
    }
}
