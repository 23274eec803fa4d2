# Five managers and no service.
lab cluster --managers 5 --workers 3
lab property 'has quorum'
